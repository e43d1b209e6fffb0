// SPDX-License-Identifier: Apache-2.0
// The recent owners of all partitions, above one time axis.
import { find, make, resize, say } from "../dom.js";
import { Partition, spansOf } from "./group.js";

const HISTORY_NS = 30e9;
const TICK_NS = 5e9;

const percent = (ns: number): string => `${100 * ns / HISTORY_NS}%`;

function drawAxis(begin: number): void {
  const first = Math.ceil(begin / TICK_NS);
  const count = Math.floor((begin + HISTORY_NS) / TICK_NS) - first + 1;
  resize(find("group-axis"), count, () => make("span")).forEach((tick, place) => {
    const time = (first + place) * TICK_NS;
    tick.style.left = percent(time - begin);
    say(tick, `${time / 1e9} s`);
  });
}

// Interruptions that began before `since` are left out.
export function drawTimeline(partitions: Partition[], now: number, since: number): void {
  const begin = Math.max(0, now - HISTORY_NS);
  const row = (): HTMLElement => make("div", { className: "history" }, make("span"), make("div", { className: "owners" }));
  resize(find("group-owners"), partitions.length, row).forEach(({ children }, number) => {
    say(children[0]!, `orders-${number}`);
    const spans = spansOf(partitions[number]!, now, since).filter((span) => span.to > begin);
    resize(children[1]!, spans.length, () => make("i")).forEach((bar, place) => {
      const { from, to, owner } = spans[place]!;
      bar.style.left = percent(Math.max(0, from - begin));
      bar.style.width = percent(to - Math.max(from, begin));
      say(bar, owner);
    });
  });
  drawAxis(begin);
}
