// SPDX-License-Identifier: Apache-2.0
// The tour: goes from step to step, for buttons, keys and addresses. A new step ends the one that is playing.
import type { Cluster } from "../cluster.js";
import { find, say } from "../dom.js";
import type { Opening } from "../scene.js";
import { Cafe, Scenarios } from "./cafe.js";
import { Floor, PLAIN } from "./floor.js";
import { Frame } from "./frame.js";
import { Narrator, Words } from "./narrator.js";
import { firstOrder } from "./picture.js";
import { Results } from "./results.js";
import { Step, STEPS } from "./steps.js";
import { Stopped, Telling } from "./telling.js";

const FULL_MS = 600;  // before the plug is pulled for a reader who did not wait

export class Tour {
  private readonly cafe: Cafe;
  private readonly floor: Floor;
  private readonly results = new Results();
  private readonly frame = new Frame((place) => void this.go(place));
  private readonly isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  private place = -1;
  private telling: Telling | undefined;
  private stands: Step["makes"];       // how the café was left
  private left: Opening | undefined;   // the run that the reader has seen last
  // In the middle of some steps the reader pulls a plug.
  private plug: "ahead" | "free" | "pulled" = "pulled";
  private pull = (_book?: number): void => {};

  // `moved` is called with the address of each new step.
  constructor(cluster: Cluster, scenarios: Scenarios, private readonly moved: (id: string) => void) {
    this.cafe = new Cafe(cluster, scenarios);
    this.floor = new Floor(this.isStill, (book) => { if (this.plug === "free") this.pull(book); else this.next(); });
    this.floor.draw(firstOrder(false, false, false), { ...PLAIN, names: 0 });
    find("next").onclick = () => this.next();
    find("back").onclick = () => this.back();
    find("again").onclick = () => void this.go(this.place);
  }

  // Returns what opens the run that the reader has seen last, at the same moment.
  get run(): Opening | undefined { return this.left; }

  open(id: string): void {
    const place = STEPS.findIndex((step) => step.id === id);
    if (place !== this.place || this.telling === undefined) void this.go(Math.max(0, place));
  }

  leave(): void {
    this.telling?.end();
    this.telling = undefined;
    this.stands = undefined;  // the cluster will be used for something else
  }

  next(): void {
    if (this.plug === "free") {
      this.pull();
    } else if (this.plug === "ahead") {
      this.telling!.hurry();
    } else {
      void this.go((this.place + 1) % STEPS.length);
    }
  }

  // Shows how the step before ended, without playing it.
  back(): void { if (this.place > 0) void this.go(this.place - 1, true); }

  private async go(place: number, isHurried = false): Promise<void> {
    this.telling?.end();
    const telling = this.telling = new Telling(isHurried, this.isStill);
    const step = STEPS[place]!;
    this.place = place;
    this.plug = step.pull !== undefined && !isHurried ? "ahead" : "pulled";
    this.moved(step.id);
    this.frame.draw(place, this.plug, this.results);
    try {
      const it = await this.perform(step, telling);
      it.settle();
      if (step.id === "end") await this.runOthers(telling);
      it.settle();  // the others may have said that the cluster is loading
    } catch (error) {
      if (error instanceof Stopped) return;
      this.plug = "pulled";  // so that "Next" goes on
      this.write(error instanceof Error ? error.message : String(error));
    }
    this.frame.draw(place, this.plug, this.results);
  }

  private async perform(step: Step, telling: Telling): Promise<Narrator> {
    if (step.needs !== undefined && this.stands !== step.needs)
      await this.perform(STEPS.find((other) => other.makes === step.needs)!, telling.silent());
    if (step.makes !== undefined) this.stands = undefined;
    const it = new Narrator(this.cafe, this.floor, telling, (text, aside) => this.write(text, aside));
    await step.play(it, (count) => this.pullPlugs(it, step, count));
    if (step.makes === undefined) return it;
    this.stands = step.makes;
    if (!telling.isSilent || this.left === undefined) this.left = this.cafe.left();
    if (step.makes !== "full") this.results.add(step.makes, it.picture);
    return it;
  }

  // Lets the reader pull this many plugs. The button pulls all of them, or the one of the book that takes the orders.
  private async pullPlugs(it: Narrator, step: Step, count: number): Promise<void> {
    const { telling } = it;
    const is_impatient = this.plug === "ahead" && telling.isHurried && !telling.isSilent;
    if (is_impatient) {
      it.settle();
      telling.isHurried = false;
      await telling.wait(FULL_MS);
    }
    for (let left = count; left > 0;) {
      let chosen: number | undefined;
      if (!is_impatient) await telling.gate((done) => this.offer(step, (book) => { chosen = book; done(); }));
      const books = it.cafe.now.books.filter((book, place) => chosen === undefined ? book.hasPower : place === chosen);
      const pulled = books.sort((a, b) => Number(b.leads) - Number(a.leads)).slice(0, left);
      for (const book of pulled) await it.cafe.pull(telling, book.name, step.returns ?? "2s");
      left -= pulled.length;
      if (left > 0) it.show(it.cafe.now, { plugs: true });
    }
    if (telling.isSilent) return;
    this.plug = "pulled";
    this.frame.draw(this.place, this.plug, this.results);
  }

  private offer(step: Step, pull: (book?: number) => void): void {
    this.plug = "free";
    this.pull = pull;
    this.frame.draw(STEPS.indexOf(step), this.plug, this.results);
  }

  // Runs what the reader has not tried.
  private async runOthers(telling: Telling): Promise<void> {
    for (const step of STEPS)
      if (step.makes !== undefined && step.makes !== "full" && !this.results.has(step.makes)) await this.perform(step, telling.silent());
  }

  private write(text: string, aside: Words = []): void {
    say(find("say"), text);
    find("aside").replaceChildren(...aside);
  }
}
