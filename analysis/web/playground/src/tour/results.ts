// SPDX-License-Identifier: Apache-2.0
// How each run of the tour ended, side by side.
import { make } from "../dom.js";
import type { RunName } from "./cafe.js";
import { ORDERS, Picture } from "./picture.js";
import { placesFor } from "./slips.js";

const NAMES: [RunName, string][] = [
  ["memory", "One order book"], ["disk", "On disk first"], ["three", "Three books, one fails"], ["dark", "Three books, all fail"],
];

export class Results {
  private readonly pictures = new Map<RunName, Picture>();

  add(run: RunName, picture: Picture): void { this.pictures.set(run, picture); }
  has(run: RunName): boolean { return this.pictures.has(run); }
  lost(run: RunName): number | undefined { return this.pictures.get(run)?.lost; }

  cards(): HTMLElement[] {
    return NAMES.map(([run, name]) => {
      const picture = this.pictures.get(run);
      const best = picture?.books.find((book) => book.leads);
      const lost = picture?.lost ?? 0;
      const outcome = picture === undefined ? "…" : lost > 0 ? `${lost} of ${ORDERS} lost` : "nothing lost";
      return make("div", { className: lost > 0 ? "result bad" : "result" },
        make("div", { className: "places" }, ...placesFor(best?.slips ?? Array.from({ length: ORDERS }, () => "none" as const))),
        make("p", {}, name, make("strong", {}, outcome)));
    });
  }
}
