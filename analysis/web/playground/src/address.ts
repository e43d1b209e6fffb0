// SPDX-License-Identifier: Apache-2.0
// What the address of the page asks for: #why (a step of the tour), #questions, #question=rewind, #lesson=2,
// #scenario=.., #groups=.., #play, or #t=12.5, a moment in the time of a report.

export type Place =
  | { view: "tour"; step: string }
  | { view: "course"; lesson: number }  // 0: all
  | { view: "question"; name: string }
  | { view: "scenario"; text: string }
  | { view: "groups"; text: string }
  | { view: "play"; time?: number };

// Returns nothing if the address asks for nothing, or for something that this page does not have.
export function placeOf(hash: string, steps: readonly string[]): Place | undefined {
  const [, name, value] = /^#(\w+)=?(.*)$/s.exec(hash) ?? [];
  if (name === undefined || value === undefined) return undefined;
  if (steps.includes(name)) return { view: "tour", step: name };
  if (name === "questions" || name === "lesson") return { view: "course", lesson: Number(value) };
  if (name === "question") return { view: "question", name: value };
  if (name === "scenario" && value !== "") return { view: "scenario", text: value };
  if (name === "groups") return { view: "groups", text: value };
  if (name === "t" && Number(value) >= 0) return { view: "play", time: Number(value) * 1e9 };
  return name === "play" ? { view: "play" } : undefined;
}
