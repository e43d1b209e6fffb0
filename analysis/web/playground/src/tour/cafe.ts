// SPDX-License-Identifier: Apache-2.0
// The live run behind the pictures of the tour: a cluster of one or three order books, a waiter and a kitchen.
import type { Cluster } from "../cluster.js";
import type { Answer, Opening, Scene } from "../scene.js";
import { Picture, pictureOf } from "./picture.js";
import type { Telling } from "./telling.js";

export type RunName = "memory" | "disk" | "three" | "dark";
export interface Scenarios { one: string; three: string }

const LOOK_NS = 50e6;
const LONGEST_NS = 120e9;
const ON_DISK_FIRST = "topics.orders.config.flush.messages=1";

export class Cafe {
  scene!: Scene;
  private opening!: Opening;
  private answer!: Answer;
  private restarted = new Set<string>();

  constructor(private readonly cluster: Cluster, private readonly scenarios: Scenarios) {}

  get now(): Picture { return pictureOf(this.scene, this.restarted); }

  // Returns what opens the same run at the same moment.
  left(): Opening { return { ...this.opening, clicks: this.answer.clicks!, to: this.scene.now }; }

  async open(telling: Telling, run: RunName): Promise<void> {
    telling.check();
    this.restarted = new Set();
    this.opening = {
      scenario: run === "memory" || run === "disk" ? this.scenarios.one : this.scenarios.three, seed: "",
      settings: run === "disk" ? [ON_DISK_FIRST] : [], clicks: [], to: 0,
    };
    this.take(await this.cluster.ask({ verb: "open", opening: this.opening }));
    telling.check();
  }

  async until(telling: Telling, holds: (scene: Scene) => boolean): Promise<Picture> {
    const latest = this.scene.now + LONGEST_NS;
    while (!holds(this.scene)) {
      if (this.scene.now >= latest) throw new Error("The run is not as the tour expects.");
      this.take(await this.cluster.ask({ verb: "go", to: this.scene.now + LOOK_NS }));
      telling.check();
    }
    return this.now;
  }

  // Cuts the power of a book. `returns` is as in a timeline: "2s" or "never".
  async pull(telling: Telling, book: string, returns: string): Promise<void> {
    const fault = { kind: "power_loss", node: book, keep: 0, restart_after: returns };
    this.take(await this.cluster.ask({ verb: "click", words: ["fault", JSON.stringify(fault)] }));
    this.restarted.add(book);
    telling.check();
    await this.until(telling, (scene) => scene.brokers.find(({ name }) => name === book)?.state === "dark");
  }

  private take(answer: Answer): void {
    this.answer = answer;
    this.scene = answer.scene!;
  }
}
