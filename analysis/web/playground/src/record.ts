// SPDX-License-Identifier: Apache-2.0
// A record in a log, as the controls and the tour about groups draw it: its key, and its offset below.
import { make, resize, say } from "./dom.js";

// A group's offsets in a partition. Each name is also the class that draws its mark.
export const MARKS = ["position", "committed"] as const;

// Gives the strip `count` records, and returns them.
export const recordsOf = (strip: Element, count: number): HTMLElement[] => resize(strip, count, () => make("i", {}, make("b"), make("small")));

export function drawRecord(record: HTMLElement, classes: string, key: string, offset: string): void {
  if (record.className !== classes) record.className = classes;
  say(record.children[0]!, key);
  say(record.children[1]!, offset);
}
