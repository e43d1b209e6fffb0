// SPDX-License-Identifier: Apache-2.0
// The tour about groups: simulates a setup, passes on what the user does, and keeps the address up to date. It moves in whole
// milliseconds, so that a link repeats the run exactly.
import type { Cluster } from "../cluster.js";
import { find, make, say, secondsText } from "../dom.js";
import { linkCaveat } from "../links.js";
import type { Request } from "../scene.js";
import { Board } from "./board.js";
import { CHAPTERS, PROTOCOL_TEXTS } from "./chapters.js";
import { isRunning, Member } from "./group.js";
import { hashOf, Link, linkOf } from "./link.js";
import { ACTIONS_MAX, openingOf, Switch, SWITCHES, Template, Verb, wordsOf } from "./setup.js";

const STEP_MS_MAX = 320;  // limit for a frame that is late
const TRACK_MS_MIN = 30_000;
const LABELS: Record<string, string> = { new: "new (KIP-848)", before: "before processing", after: "after processing" };

const messageOf = (error: unknown): string => error instanceof Error ? error.message : String(error);

export class Groups {
  private readonly board = new Board((verb, consumer) => this.act(verb, consumer));
  private readonly slider = find<HTMLInputElement>("group-slider");
  private chapter = CHAPTERS[0];
  private setup = this.chapter.setup;
  private members: Member[] = [];
  private ms = 0;
  private isOver = false;
  private isShown = false;
  private playing = false;
  private visit = 0;  // counts the visits, so that nothing meant for one reaches the next, or another part of the page
  private busy: Promise<void> = Promise.resolve();

  constructor(private readonly cluster: Cluster, private readonly template: Template) {
    find("group-chapters").append(...CHAPTERS.map(({ id, title }, place) => make("a", { href: `#groups=${id}` }, `${place + 1} ${title}`)));
    this.makeSwitches();
    this.listen();
    this.tick(0);
  }

  // `text` is the address after "#groups=". If it is invalid, the first chapter opens, with a message.
  open(text: string): Promise<void> {
    let link: Link = linkOf("");
    try {
      link = linkOf(text);
      this.note("");
    } catch (error) {
      this.note(`This link is invalid: ${messageOf(error)}.`);
    }
    this.leave();
    this.isShown = true;
    return this.enqueue(async () => {
      ({ chapter: this.chapter, setup: this.setup } = link);
      this.drawChoices();
      this.play(link.ms === undefined);
      await this.ask({ verb: "open", opening: openingOf(this.template, this.setup, link.ms ?? 0) });
    });
  }

  leave(): void {
    ++this.visit;
    this.isShown = this.playing = false;
  }

  // Runs one task after the other. A task that fails shows its error and pauses the run.
  private enqueue(task: () => Promise<void> | void): Promise<void> {
    const { visit } = this;
    this.busy = this.busy.then(() => visit === this.visit ? task() : undefined).catch((error: unknown) => {
      this.play(false);
      this.note(messageOf(error));
    });
    return this.busy;
  }

  // Like enqueue(), for what the user does: the address then describes the result.
  private change(task: () => Promise<void> | void = () => {}): void {
    void this.enqueue(() => { this.note(""); return task(); });
    void this.enqueue(() => history.replaceState(null, "", hashOf(this.chapter, this.setup, this.ms)));
  }

  private async ask(request: Request): Promise<void> {
    const { visit } = this;
    const { scene, group, about, reached } = await this.cluster.ask(request);
    if (visit !== this.visit || !scene || !group || !about) return;
    this.ms = Math.max(0, Math.round(scene.now / 1e6));
    this.members = group.members;
    this.board.draw(scene, group, (this.setup.actions[0]?.ms ?? Infinity) * 1e6);
    this.slider.max = String(Math.max(TRACK_MS_MIN, Math.ceil(Math.min(reached ?? 0, about.until) / 1e6)));
    this.slider.value = String(this.ms);
    say(find("group-clock"), this.slider.ariaValueText = secondsText(this.ms * 1e6));
    this.isOver = this.ms * 1e6 >= about.until || scene.stopped !== "";
    if (!this.isOver) return;
    this.play(false);
    this.note(scene.stopped || "The run has ended. Go back in time, or choose a chapter.");
  }

  private go(ms: number): Promise<void> { return this.ask({ verb: "go", to: Math.max(0, Math.round(ms)) * 1e6 }); }

  private tick(before: number): void {
    requestAnimationFrame((now) => {
      if (!this.playing) return this.tick(now);
      const step = Math.min(now - before, STEP_MS_MAX) * Number(find<HTMLSelectElement>("group-speed").value);
      void this.enqueue(() => this.playing ? this.go(this.ms + step) : undefined).then(() => this.tick(now));
    });
  }

  private play(playing: boolean): void {
    this.playing = playing;
    say(find("group-play"), playing ? "Pause" : "Play");
  }

  // Replaces all actions that come after this moment.
  private act(verb: Verb, consumer: string | undefined): void {
    this.change(async () => {
      if (consumer === undefined) return;
      if (this.isOver) throw new Error("The run has ended. Go back in time first.");
      const action = { verb, consumer, ms: this.ms };
      const actions = [...this.setup.actions.filter((each) => each.ms <= this.ms), action];
      if (actions.length > ACTIONS_MAX) throw new Error(`A run can have at most ${ACTIONS_MAX} actions.`);
      this.play(true);
      await this.ask({ verb: "click", words: wordsOf(action) });
      this.setup = { ...this.setup, actions };
      if (this.isShown) await this.go(this.ms + 1);  // so that the address shows the effect
    });
  }

  private makeSwitches(): void {
    for (const [name, values] of Object.entries(SWITCHES)) {
      const labels = values.map((value) => {
        const onchange = (): void => this.change(() => {
          this.setup = { ...this.setup, [name]: value };
          this.drawChoices();
          this.note("The run was repeated from the start, with the same actions at the same moments.");
          return this.ask({ verb: "open", opening: openingOf(this.template, this.setup, this.ms) });
        });
        return make("label", {}, make("input", { type: "radio", name, value, onchange }), make("span", {}, LABELS[value] ?? value));
      });
      find("group-switches").append(make("fieldset", {}, make("legend", {}, name), ...labels));
    }
  }

  private drawChoices(): void {
    say(find("group-text"), this.chapter.text);
    say(find("group-protocol"), PROTOCOL_TEXTS[this.setup.protocol]);
    [...find("group-chapters").children].forEach((link, place) => { link.ariaCurrent = CHAPTERS[place] === this.chapter ? "step" : null; });
    for (const radio of find("group-switches").querySelectorAll("input")) radio.checked = this.setup[radio.name as Switch] === radio.value;
  }

  private copyLink(): void {
    this.change();
    this.busy.then(() => navigator.clipboard.writeText(location.href))
      .then(() => "copied", () => "in the address bar").then((where) => this.note(`The link to this moment is ${where}.${linkCaveat()}`));
  }

  private note(text: string): void { say(find("group-note"), text); }

  private listen(): void {
    const toggle = (): void => this.change(() => this.play(!this.playing));
    const add = (): void => this.act("start", this.members.find((member) => member.state === "absent")?.name);
    const jump = (ms: number): void => this.change(() => { this.play(false); return this.go(this.ms + ms); });
    find("group-play").onclick = toggle;
    find("group-add").onclick = add;
    find("group-link").onclick = () => this.copyLink();
    let wished = 0;  // while the slider is dragged, only its last position counts
    this.slider.oninput = () => {
      this.play(false);
      wished = Number(this.slider.value);
      void this.enqueue(() => wished === this.ms ? undefined : this.go(wished));
    };
    this.slider.onchange = () => this.change();
    addEventListener("resize", () => { if (this.isShown) void this.enqueue(() => this.go(this.ms)); });
    // A control that the mouse has used gives up the focus, or Space and the arrows would use it again.
    find("groups").addEventListener("click", (event) => {
      if (event.detail > 0) setTimeout(() => find("groups").querySelector<HTMLElement>("button:focus, [type=radio]:focus")?.blur());
    });
    const keys: Record<string, () => void> = { " ": toggle, "+": add, ArrowLeft: () => jump(-1000), ArrowRight: () => jump(1000) };
    document.addEventListener("keydown", (event) => {
      const has_own_use = (event.target as Element).closest(event.key === " " ? "button, select" : event.key.startsWith("Arrow") ? "input, select" : "select");
      if (!this.isShown || event.ctrlKey || event.metaKey || event.altKey || has_own_use) return;
      const member = this.members[Number(event.key) - 1];
      const does = member ? () => this.act(isRunning(member) ? "kill" : "start", member.name) : keys[event.key];
      if (does === undefined) return;
      event.preventDefault();
      does();
    });
  }
}
