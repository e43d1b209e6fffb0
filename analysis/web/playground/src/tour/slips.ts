// SPDX-License-Identifier: Apache-2.0
// Orders as slips of paper. Each order keeps its icon, in every order book and in the kitchen.
import { cloned } from "../dom.js";
import type { Slip } from "./picture.js";

const ICONS = ["cup", "cake", "cup", "glass", "ring", "cup", "cake", "cup", "ring", "glass", "cup", "cake"];

export function drawnSlip(order: number): Element {
  const slip = cloned("slip");
  slip.querySelector("use")!.setAttribute("href", `#${ICONS[order % ICONS.length]!}`);
  return slip;
}

// A place for each order. The style decides how its slip looks.
export function placesFor(slips: readonly Slip[]): HTMLElement[] {
  return slips.map((slip, order) => {
    const place = document.createElement("span");
    place.className = "place";
    place.dataset["is"] = slip;
    place.style.setProperty("--order", String(order));
    place.append(drawnSlip(order));
    return place;
  });
}

export function fill(places: Iterable<HTMLElement>, slips: readonly Slip[]): void {
  [...places].forEach((place, order) => {
    const slip = slips[order] ?? "none";
    if (place.dataset["is"] !== slip) place.dataset["is"] = slip;
  });
}
