// SPDX-License-Identifier: Apache-2.0
// What surrounds the café: the bar of steps, the buttons, the things to try, and the end with its results.
import { find, make, say } from "../dom.js";
import type { RunName } from "./cafe.js";
import type { Results } from "./results.js";
import { Step, STEPS } from "./steps.js";

const WHY = STEPS.findIndex((step) => step.id === "why"), CHOICE = STEPS.findIndex((step) => step.id === "choice");

export class Frame {
  private readonly bars: HTMLElement[];
  private readonly choices = new Map<Step, HTMLElement>();

  constructor(go: (place: number) => void) {
    this.bars = STEPS.map((_, place) => {
      const bar = make("button", { type: "button", tabIndex: -1, ariaLabel: `Step ${place + 1} of ${STEPS.length}` });
      bar.onclick = () => go(place);
      return bar;
    });
    find("steps").replaceChildren(...this.bars);
    STEPS.forEach((step, place) => {
      if (step.choice === undefined) return;
      const button = make("button", { type: "button" }, make("b", {}, step.choice), make("span"));
      button.onclick = () => go(place);
      this.choices.set(step, button);
    });
    find("choices").replaceChildren(...this.choices.values());
  }

  draw(place: number, plug: "ahead" | "free" | "pulled", results: Results): void {
    const step = STEPS[place]!;
    const is_end = step.id === "end";
    find("tale").classList.toggle("roomy", place < WHY);
    find("skip").style.visibility = is_end ? "hidden" : "";
    find("cafe").hidden = is_end;
    find("finale").hidden = !is_end;
    find("choices").hidden = place < CHOICE || is_end;
    find<HTMLButtonElement>("back").disabled = place === 0;
    find<HTMLButtonElement>("again").disabled = is_end;
    const next = find("next");
    say(next, is_end ? "Start again" : step.pull !== undefined && plug !== "pulled" ? step.pull : step.action ?? "Next");
    next.classList.toggle("quiet", is_end);
    this.bars.forEach((bar, number) => {
      bar.classList.toggle("seen", number <= place);
      bar.ariaCurrent = number === place ? "step" : null;
    });
    for (const [choice, button] of this.choices) {
      const lost = results.lost(choice.makes as RunName);
      button.ariaPressed = String(choice === step);
      button.classList.toggle("bad", (lost ?? 0) > 0);
      say(button.lastElementChild!, lost === undefined ? "Try it" : lost > 0 ? `${lost} lost` : "Nothing lost");
    }
    if (is_end) find("results").replaceChildren(...results.cards());
  }
}
