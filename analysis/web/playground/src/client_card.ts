// SPDX-License-Identifier: Apache-2.0
// A client with its totals and its current situation.
import { find, grouped, make, say, secondsText } from "./dom.js";
import type { Client, Membership } from "./scene.js";

const SILENCE_NS = 1e9;
const SHORT_NS = 0.2e9;
const RARE_POLLS_NS = 2.5e9;

// Returns the mood and the text for a member of a group, unless it is simply reading.
function situationOf({ state, hasLeft, partitions, busy, heard }: Membership): [string, string] | undefined {
  if (state !== "member") return ["", { absent: "has not started yet", joining: "is joining the group", stopped: "has stopped", killed: "was killed" }[state]];
  if (hasLeft && busy >= 0) return ["warn", "has left the group, but is still processing"];
  if (partitions === 0) return ["", "idle: it has no partition"];
  if (busy > RARE_POLLS_NS) return ["warn", `has not polled for ${secondsText(busy)}${heard < 0 ? "" : `; ♥ last heartbeat ${secondsText(heard)} ago`}`];
  return busy >= 0 ? ["good", "is processing"] : undefined;
}

export class ClientCard {
  readonly element = make("article", { className: "client" });
  private readonly hears = make("p", { className: "hears" });
  private readonly counts = make("dl");
  private readonly values = new Map<string, HTMLElement>();

  constructor({ name, writes, member }: Client) {
    const person = find(writes ? "waiter" : "kitchen").querySelector(".figure")!;  // from the tour
    const role = writes ? " writes" : member === undefined ? " reads" : ` in group ${member.group}`;
    this.element.append(person.cloneNode(true), make("h3", {}, make("b", {}, name), role), this.counts, this.hears);
  }

  draw(client: Client, behind: number): void {
    const refused = Object.values(client.refused).reduce((sum, count) => sum + count, 0);
    if (client.writes) {
      this.count("acked", client.wantsAcks ? client.acked : 0, client.lost > 0 ? "" : "good");  // some of them are lost
      this.count("no answer", client.sent - refused - (client.wantsAcks ? client.acked : 0), client.wantsAcks ? "warn" : "");
      this.count("failed", refused, "warn");
      this.count("lost", client.lost, "bad");
    } else {
      this.count("read", client.read, "good");
    }
    if (!client.writes) this.count("behind", behind, "warn");
    if (client.member !== undefined) this.count("reprocessed", client.member.readAgain, "warn");
    this.element.classList.toggle("puzzled", client.readInVain > 0);
    const [mood, text] = this.hearing(client);
    this.hears.dataset["mood"] = mood;
    say(this.hears, text);
  }

  private hearing(client: Client): [string, string] {
    if (client.writes && !client.wantsAcks) return ["", "acks=0: it requests no acknowledgement, and never learns what was lost"];
    if (client.readInVain > 0) return ["bad", `${grouped(client.readInVain)} of the records that it has read are lost`];
    if (client.lost > 0) return ["bad", `${grouped(client.lost)} of its acknowledged records are lost`];
    const in_group = client.member && situationOf(client.member);
    if (in_group !== undefined) return in_group;
    if (client.error !== "") return ["warn", `got the error ${client.error}`];
    if (client.waits > SILENCE_NS) return ["warn", `no answer for ${secondsText(client.waits)}`];
    const open = client.sent - client.acked - Object.values(client.refused).reduce((sum, count) => sum + count, 0);
    if (client.writes && client.waits > SHORT_NS) return ["warn", `waiting for ${open === 1 ? "an answer" : `${open} answers`}`];
    if (client.writes) return ["good", client.acked > 0 ? "every record is acknowledged" : "is starting"];
    return ["good", client.read > 0 ? "reads up to the high watermark" : "waiting for records"];
  }

  private count(name: string, value: number, mood: string): void {
    let element = this.values.get(name);
    if (element === undefined) {
      element = make("dd");
      this.values.set(name, element);
      this.counts.append(make("div", {}, element, make("dt", {}, name)));
    }
    element.dataset["mood"] = value > 0 ? mood : "";
    element.parentElement!.hidden = value === 0;
    say(element, grouped(value));
  }
}
