// SPDX-License-Identifier: Apache-2.0
// The controls: lets a cluster play on, draws its state, and passes on what the user does.
import type { Cluster } from "./cluster.js";
import { find, grouped, make, say, secondsText } from "./dom.js";
import { EndingView } from "./ending.js";
import type { About, Answer, Click, Ending, Opening, Scene } from "./scene.js";
import { settingsOf, standing, Switch, Wishes } from "./settings.js";
import { Stage } from "./stage.js";
import { hasLeader } from "./tour/picture.js";

const STEP_MS_MAX = 320;  // limit for a frame that is late
const LINES_MAX = 12;
const NO_LOSS = "none of these records was acked";  // see analysis/explain/report/journal.cc
const SILENCE_NS = 1e9;
const SHORT_RUN_NS = 60e9;  // the slider shows all of such a run, and of others what has been played
const CHOICES: Record<Switch, [string, string][]> = {
  brokers: [["1", "1"], ["3", "3"]],
  acks: [["0", "0"], ["1", "1"], ["all", "all"]],
  minInSync: [["1", "1"], ["2", "2"], ["3", "3"]],
  flushes: [["no", "no"], ["yes", "yes"]],
  unclean: [["no", "no"], ["yes", "yes"]],
};

// A question follows the run, and pauses it at its steps.
export interface Watcher {
  see(now: number, until: number): void;  // called with each state that is drawn
  nextPause(now: number): number;
}

export class Controls {
  private readonly stage = new Stage((words) => void this.strike(words));
  private readonly ending = new EndingView((time) => void this.goTo(time));
  private opening!: Opening;
  private given: string[] = [];  // the settings with which the run came here
  private wishes: Wishes = {};   // what the user has changed since
  private about!: About;
  private scene!: Scene;
  private clicks: Click[] = [];
  private reached = 0;
  private isShown = false;  // else the cluster belongs to a tour
  private run = 0;          // counts the runs, so that nothing meant for one reaches the next
  private playing = false;
  private busy: Promise<unknown> = Promise.resolve();
  private before = 0;  // time of the last frame

  constructor(private readonly cluster: Cluster, private readonly watcher: Watcher) {
    this.listen();
    requestAnimationFrame((now) => this.tick(now));
  }

  // Shows a run, without playing it.
  async open(opening: Opening): Promise<void> {
    await this.reopen(opening, {});
    this.given = opening.settings;
  }

  private async reopen(opening: Opening, wishes: Wishes): Promise<void> {
    const run = ++this.run;
    this.isShown = true;
    this.play(0);
    const answer = await this.cluster.ask({ verb: "open", opening });
    if (run !== this.run) return;
    this.opening = opening;
    this.wishes = wishes;
    this.take(answer, false);
    this.drawSwitches();
    for (const id of ["play", "slider", "why"]) find<HTMLButtonElement>(id).disabled = false;
  }

  leave(): void {
    ++this.run;
    this.isShown = false;
    this.playing = false;
  }

  async conclude(): Promise<Ending> { return (await this.cluster.ask({ verb: "conclude" })).ending!; }

  async foresee(): Promise<Ending> { return (await this.cluster.ask({ verb: "foresee" })).ending!; }

  highlight(names: string[]): void { this.stage.highlight(names); }

  private take(answer: Answer, is_live: boolean): void {
    this.about = answer.about!;
    this.scene = answer.scene!;
    this.clicks = answer.clicks!;
    this.reached = Math.max(answer.reached!, this.scene.now);
    this.draw(is_live);
  }

  private tick(now: number): void {
    const passed = now - this.before;
    if (this.playing && passed > 0) {
      this.before = now;
      const speed = Number(find<HTMLSelectElement>("speed").value);
      const pause = this.watcher.nextPause(this.scene.now);
      const to = Math.min(pause, this.scene.now + Math.min(passed, STEP_MS_MAX) * speed * 1e6);
      this.playing = this.scene.now < this.about.until && this.scene.stopped === "" && to < pause;
      void this.ask({ verb: "go", to }, true).finally(() => requestAnimationFrame((next) => this.tick(next)));
      return;
    }
    requestAnimationFrame((next) => this.tick(next));
  }

  // Handles one request after the other. A rejected one shows its error and changes nothing.
  private ask(request: Parameters<Cluster["ask"]>[0], is_live = false): Promise<void> {
    const { run } = this;
    const asked = this.busy.then(async () => {
      if (run !== this.run) return;
      try {
        const answer = await this.cluster.ask(request);
        if (run !== this.run) return;
        this.take(answer, is_live);
        if (!is_live) this.note("");
      } catch (error) {
        this.playing = false;
        this.note(error instanceof Error ? error.message : String(error));
      }
    });
    this.busy = asked;
    return asked;
  }

  // Goes to a moment in the time of a report.
  goTo(time: number): Promise<void> { return this.go(time - this.scene.begin); }

  go(to: number): Promise<void> {
    this.play(0);
    return this.ask({ verb: "go", to: Math.max(0, Math.min(to, this.about.until)) });
  }

  private async strike(words: string[]): Promise<void> {
    await this.ask({ verb: "click", words });
    this.play();
  }

  // Plays at this speed, or at the chosen one. 0 stops.
  play(speed = -1): void {
    if (speed > 0) find<HTMLSelectElement>("speed").value = String(speed);
    this.playing = speed !== 0 && this.isShown;
    this.before = performance.now();
    say(find("play"), this.playing ? "Pause" : "Play");
  }

  // Simulates the same run from its start with another setting, with the same faults at the same moments.
  private change(which: Switch, value: string): void {
    this.busy = this.busy.then(async () => {
      const wishes = { ...this.wishes, [which]: value };  // includes clicks from just before
      if (which === "brokers" && value === "1" && wishes.minInSync === undefined) wishes.minInSync = "1";
      const was_playing = this.playing;
      const settings = [...this.given, ...settingsOf(wishes, this.about, this.scene.brokers[0]!.name)];
      await this.reopen({ ...this.opening, settings, clicks: this.clicks, to: this.scene.now }, wishes)
        .finally(() => { if (was_playing) this.play(); });
      this.note(this.clicks.length > 0 ? "The run was repeated from the start, with the same faults at the same moments." : "");
    }).catch((error: Error) => { this.note(error.message); this.drawSwitches(); });
  }

  private async seeWhy(): Promise<void> {
    this.play(0);
    await this.busy;
    this.ending.begin();
    try {
      this.ending.tell(await this.conclude(), this.about.until);
      this.ending.draw((await this.cluster.ask({ verb: "report" })).page!);
    } catch (error) {
      this.ending.fail(String(error));
    }
  }

  private draw(is_live: boolean): void {
    const { now } = this.scene;
    say(find("clock"), this.timeText(now));
    say(find("play"), this.playing ? "Pause" : "Play");
    const slider = find<HTMLInputElement>("slider");
    const width = this.about.until <= SHORT_RUN_NS ? this.about.until : Math.max(this.reached, 10e9);
    slider.max = String(width);
    slider.value = String(now);
    slider.setAttribute("aria-valuetext", this.timeText(now));
    this.drawMarks(width);
    this.stage.draw(this.scene, this.waiting(now), is_live);
    this.drawLoss();
    this.drawWaits();
    this.drawJournal();
    if (this.scene.stopped !== "") this.note(this.scene.stopped);
    this.watcher.see(now, this.about.until);
  }

  // Counts like the terminal and the picture of the run.
  private timeText(time: number): string { return secondsText(this.scene.begin + time); }

  private drawLoss(): void {
    const lost = this.scene.clients.reduce((sum, client) => sum + client.lost, 0);
    const loss = find("loss");
    loss.hidden = lost === 0;
    say(loss, `${grouped(lost)} acknowledged ${lost === 1 ? "record is" : "records are"} lost`);
  }

  // Shows what the cluster or its clients are waiting for, and the remaining time.
  private drawWaits(): void {
    const { waits, clients } = this.scene;
    const told = waits.length > 0 ? waits : clients.filter((client) => !client.writes && client.waits > SILENCE_NS)
      .map(({ name, waits, patience }) => ({ text: `${name} is waiting for an answer from before the fault`, left: patience - waits }));
    const texts = told.map(({ text, left }) => left < 0 ? text : `${text}, ${Math.ceil(left / 1e9)} s left`);
    const now = find("now");
    now.dataset["mood"] = told.length > 0 ? "warn" : "";
    say(now, texts.join("; "));
  }

  private drawJournal(): void {
    const lines = this.scene.journal.filter((line) => line.time >= 0).slice(-LINES_MAX).reverse();
    // Whether a shorter log lacks acknowledged records is known only when its broker leads again.
    const effect = (text: string): string => text === NO_LOSS && !hasLeader(this.scene) ? "" : text;
    const told = lines.map((line) => [this.timeText(line.time), [line.injected, line.storage, effect(line.clients)].filter((text) => text !== "").join(" · ")] as const);
    const list = find("lines");
    const wanted = JSON.stringify(told);
    if (list.dataset["of"] === wanted) return;  // not in every frame
    list.dataset["of"] = wanted;
    list.replaceChildren(...told.map(([time, text]) => make("li", {}, make("time", {}, time), text)));
  }

  // Returns the nodes that stay down until the user starts them.
  private waiting(now: number): Set<string> {
    const waiting = new Set<string>();
    for (const { at, words } of this.clicks) {
      if (at > now) break;
      if (words[0] === "start") waiting.delete(words[1]!);
      else if (words[1]!.includes('"never"')) waiting.add((JSON.parse(words[1]!) as { node: string }).node);
    }
    return waiting;
  }

  private drawMarks(width: number): void {
    const faults = [...this.about.faults, ...this.clicks.filter((click) => click.words[0] === "fault")
      .map((click) => ({ at: click.at, ...JSON.parse(click.words[1]!) as { kind: string; node: string } }))];
    const marks = find("marks");
    const wanted = JSON.stringify(faults);
    if (marks.dataset["of"] !== wanted) {
      marks.dataset["of"] = wanted;
      marks.replaceChildren(...faults.map((fault) => make("i", { title: `${fault.kind.replaceAll("_", " ")} ${fault.node}` })));
    }
    faults.forEach((fault, place) => {
      const mark = marks.children[place] as HTMLElement;
      mark.hidden = fault.at > width;
      mark.style.left = `${100 * fault.at / width}%`;
    });
  }

  private drawSwitches(): void {
    const stands = standing(this.about);
    for (const fieldset of document.querySelectorAll<HTMLFieldSetElement>("#switches fieldset")) {
      const which = fieldset.dataset["switch"] as Switch;
      for (const [value, text] of CHOICES[which]) {
        let radio = fieldset.querySelector<HTMLInputElement>(`input[value="${value}"]`);
        if (radio === null) {
          radio = make("input", { type: "radio", name: which, value });
          radio.onchange = () => this.change(which, value);
          fieldset.append(make("label", {}, radio, make("span", {}, text)));
        }
        radio.checked = stands[which] === value;
      }
    }
  }

  note(text: string): void { say(find("note"), text); }

  private listen(): void {
    const does: Record<string, () => void> = {
      play: () => this.play(this.playing ? 0 : -1),
      why: () => void this.seeWhy(),
      help: () => find<HTMLDialogElement>("help").showModal(),
    };
    for (const button of document.querySelectorAll<HTMLElement>("[data-do]")) button.onclick = does[button.dataset["do"]!]!;
    const slider = find<HTMLInputElement>("slider");
    let wished = -1;  // while the slider is dragged, only its last position counts
    slider.oninput = () => {
      const is_asked = wished >= 0;
      wished = Number(slider.value);
      if (is_asked) return;
      void this.busy.then(() => {
        const to = wished;
        wished = -1;
        return this.go(to);
      });
    };
    const speed = find<HTMLSelectElement>("speed");
    const keys: Record<string, () => void> = {
      " ": does["play"]!, w: does["why"]!, W: does["why"]!, "?": does["help"]!,
      ArrowLeft: () => void this.go(this.scene.now - 1e9), ArrowRight: () => void this.go(this.scene.now + 1e9),
      "<": () => { speed.selectedIndex = Math.max(0, speed.selectedIndex - 1); },
      ">": () => { speed.selectedIndex = Math.min(speed.length - 1, speed.selectedIndex + 1); },
      "1": () => this.stage.toggle(0), "2": () => this.stage.toggle(1), "3": () => this.stage.toggle(2),
    };
    document.addEventListener("keydown", (event) => {
      const on = event.target as HTMLElement;
      if (!this.isShown || event.ctrlKey || event.metaKey || event.altKey || on.closest("dialog, input, select") !== null) return;
      if (event.key === " " && on.closest("button") !== null) return;
      const does_it = keys[event.key];
      if (does_it === undefined || this.scene === undefined) return;
      event.preventDefault();
      does_it();
    });
  }
}
