// SPDX-License-Identifier: Apache-2.0
// The page: two tours, the controls, and the questions. They share one cluster, and each of them has an address.
import { placeOf, Place } from "./address.js";
import { Cluster } from "./cluster.js";
import { Controls } from "./controls.js";
import { Course, drawCourse, questionOf } from "./course.js";
import { find, say } from "./dom.js";
import { Groups } from "./groups/groups.js";
import type { Template } from "./groups/setup.js";
import { prepareLinks } from "./links.js";
import { Questions } from "./questions.js";
import { unpacked } from "./scenario_link.js";
import type { Opening } from "./scene.js";
import type { Scenarios } from "./tour/cafe.js";
import { STEPS } from "./tour/steps.js";
import { Tour } from "./tour/tour.js";

// What the page shows when it opens. Only a released page (../release.mjs) begins with the tour. `address` is for a
// frame in a notebook, which has none.
interface Wanted { scenario?: string; seed?: string; time?: number; address?: string; release?: { commit: string } }
interface Known { first: string; cafe: Scenarios; group: Template; course: Course }

const read = <T>(id: string): T => JSON.parse(find(id).textContent ?? "{}") as T;
const beginning = (scenario: string, seed = ""): Opening => ({ scenario, seed, settings: [], clicks: [], to: 0 });

// The module comes after this script, so that the tour can begin before the whole page has arrived.
const module = new Promise<string>((done) => {
  const give = (): void => done(find("module").textContent ?? "");
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", give); else give();
});

class Page {
  private readonly wanted = read<Wanted>("opening");
  private readonly known = read<Known>("scenarios");
  private readonly steps = STEPS.map((step) => step.id);
  private readonly cluster = new Cluster(find("worker").textContent ?? "", module);
  private readonly tour = new Tour(this.cluster, this.known.cafe, (id) => history.replaceState(null, "", `#${id}`));
  private readonly groups = new Groups(this.cluster, this.known.group);
  private readonly controls: Controls = new Controls(this.cluster, {
    see: (now, until) => this.questions.see(now, until), nextPause: (now) => this.questions.nextPause(now),
  });
  private readonly questions: Questions = new Questions(this.known.course, {
    open: (scenario) => this.controls.open(beginning(scenario)), play: (speed) => this.controls.play(speed),
    go: (to) => this.controls.go(to), foresee: () => this.controls.foresee(), highlight: (names) => this.controls.highlight(names),
  });

  async start(): Promise<void> {
    const { release } = this.wanted;
    if (release !== undefined) say(find("release"), `Faultline at commit ${release.commit.slice(0, 7)}`);
    prepareLinks(release !== undefined);
    const first: Place = placeOf(this.wanted.address ?? "", this.steps) ?? (release === undefined ? { view: "play" } : { view: "tour", step: "order" });
    const place = placeOf(location.hash, this.steps) ?? first;
    addEventListener("hashchange", () => void this.show(placeOf(location.hash, this.steps) ?? first));
    document.addEventListener("keydown", (event) => this.press(event));
    await Promise.all([this.show(place), this.cluster.loaded]);
    document.body.dataset["ready"] = "1";
  }

  private async show(place: Place): Promise<void> {
    const question = place.view === "question" ? questionOf(this.known.course, place.name) : undefined;
    if (place.view === "question" && question === undefined) return this.show({ view: "course", lesson: 0 });
    document.body.dataset["view"] = place.view === "scenario" ? "play" : place.view;
    if (place.view !== "question") this.questions.close();
    this.groups.leave();
    if (place.view === "tour") {
      this.controls.leave();
      this.tour.open(place.step);
      return;
    }
    this.tour.leave();
    if (place.view === "groups") {
      this.controls.leave();
      return this.groups.open(place.text);
    }
    if (place.view === "course") {
      this.controls.leave();
      return drawCourse(this.known.course, place.lesson);
    }
    try {
      if (place.view === "question") return await this.questions.open(question!);
      if (place.view === "scenario") {
        await this.controls.open(beginning(await unpacked(place.text)));
        this.controls.play();
      } else {
        await this.openFreely(place.time ?? this.wanted.time ?? 0);
      }
    } catch (error) {
      this.controls.note(error instanceof Error ? error.message : String(error));
    }
  }

  // Opens the scenario that the page was made for, or else the run that the reader has seen in the tour.
  private async openFreely(time: number): Promise<void> {
    const { scenario, seed, release } = this.wanted;
    const other = release === undefined ? this.known.first : this.known.cafe.one;
    await this.controls.open(scenario !== undefined ? beginning(scenario, seed) : this.tour.run ?? beginning(other));
    if (time > 0) await this.controls.goTo(time);
    else this.controls.play();
  }

  private press(event: KeyboardEvent): void {
    if (document.body.dataset["view"] !== "tour" || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "ArrowRight") this.tour.next();
    if (event.key === "ArrowLeft") this.tour.back();
  }
}

new Page().start().catch((error: unknown) => say(find("clock"), `The cluster could not start: ${error instanceof Error ? error.message : String(error)}`));
