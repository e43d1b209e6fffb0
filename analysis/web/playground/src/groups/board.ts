// SPDX-License-Identifier: Apache-2.0
// Board: draws a moment of the tour about groups: brokers, partitions, consumers, timeline and totals.
import { figure, find, make, resize, say, secondsText } from "../dom.js";
import type { Broker, Scene } from "../scene.js";
import { Group, isRunning, lagOf, skippedOf, spansOf } from "./group.js";
import { Act, MemberCard } from "./member_card.js";
import { PartitionRow } from "./partition_row.js";
import { CONSUMERS } from "./setup.js";
import { drawTimeline } from "./timeline.js";

const sum = (numbers: number[]): number => numbers.reduce((total, each) => total + each, 0);

function statusText({ members, partitions }: Group): string {
  if (!members.some(isRunning)) return "No consumer is running.";
  const unowned = partitions.filter((partition) => partition.owner === "");
  const dead = members.find(({ name, state }) => state === "killed" && unowned.some(({ handovers }) => handovers.at(-2)?.owner === name));
  if (members.some((member) => member.state === "joining")) return "The group is rebalancing.";
  if (dead !== undefined) return `${dead.name} is dead. Its partitions move only after its session has expired.`;
  return unowned.length > 0 ? "A partition is waiting for its next owner." : "Every partition has an owner.";
}

export class Board {
  private rows: PartitionRow[] = [];
  private readonly cards: MemberCard[];

  constructor(act: Act) {
    this.cards = CONSUMERS.map((name) => new MemberCard(name, act));
    find("group-members").prepend(...this.cards.map((card) => card.element));
  }

  // Interruptions count from `since`, so that those of a group that is still forming are left out.
  draw(scene: Scene, group: Group, since: number): void {
    if (this.rows.length !== group.partitions.length) {
      this.rows = group.partitions.map((_, number) => new PartitionRow(number));
      find("group-partitions").replaceChildren(...this.rows.map((row) => row.element));
    }
    group.partitions.forEach((partition, number) => this.rows[number]!.draw(partition));
    drawTimeline(group.partitions, scene.now, since);
    group.members.forEach((member, place) => this.cards[place]!.draw(member, group));
    find("group-add").hidden = group.members.every((member) => member.state !== "absent");
    say(find("group-status"), statusText(group));
    this.drawBrokers(scene.brokers);
    this.drawTotals(group, scene.now, since);
  }

  private drawBrokers(brokers: Broker[]): void {
    const card = (): HTMLElement => make("li", {}, make("b"), " ", make("span"), " ", make("span", { className: "controller" }));
    resize(find("group-brokers"), brokers.length, card).forEach(({ children }, place) => {
      const { name, logs, active } = brokers[place]!;
      const led = logs.filter((log) => log.leads).map((log) => `${log.topic}-${log.partition} (epoch ${log.epoch})`);
      say(children[0]!, `broker ${name}`);
      say(children[1]!, led.length === 0 ? "follows" : `leads ${led.join(", ")}`);
      say(children[2]!, active ? "active controller" : "");
    });
  }

  private drawTotals({ partitions }: Group, now: number, since: number): void {
    const totals = find("group-totals");
    const gaps = partitions.flatMap((partition) => spansOf(partition, now, since)).filter((span) => span.owner === "");
    figure(totals, "lag", sum(partitions.map(lagOf)));
    figure(totals, "reprocessed", sum(partitions.map((partition) => partition.readTwice.length)));
    figure(totals, "finished twice", sum(partitions.map((partition) => partition.processedTwice)));
    figure(totals, "skipped", partitions.flatMap(skippedOf).length);
    figure(totals, "interruptions", gaps.length);
    figure(totals, "without owner", secondsText(sum(gaps.map((gap) => gap.to - gap.from))));
  }
}
