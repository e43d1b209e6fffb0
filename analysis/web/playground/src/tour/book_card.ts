// SPDX-License-Identifier: Apache-2.0
// An order book: its orders, what it says, and its plug.
import { cloned, say } from "../dom.js";
import type { Look } from "./floor.js";
import { Book, ORDERS, Picture, Slip } from "./picture.js";
import { fill, placesFor } from "./slips.js";

const NONE: Slip[] = Array.from({ length: ORDERS }, () => "none");

export interface Speech { text: string; isBad?: boolean }

export class BookCard {
  readonly element = cloned("book") as HTMLElement;
  readonly plug = this.part<HTMLButtonElement>(".plug");
  private readonly memory = this.part(".memory");
  private readonly disk = this.part(".disk");
  private readonly speech = this.part(".speech");

  constructor(place: number, isAlone: boolean, pull: () => void) {
    const name = isAlone ? "Order book" : `Book ${place + 1}`;
    say(this.part(".name b"), name);
    if (!isAlone) for (const name of this.element.querySelectorAll(".kafka")) name.remove();
    this.plug.setAttribute("aria-label", `Pull the plug: ${name}`);
    this.plug.onclick = pull;
    for (const shelf of [this.memory, this.disk]) shelf.querySelector(".places")!.append(...placesFor(NONE));
  }

  // The place of an order, for slips that fly.
  place(order: number): Element { return this.memory.querySelectorAll(".place")[order]!; }

  draw(book: Book, speech: Speech, { isOpen, recalled, plugs }: Look): void {
    this.element.classList.toggle("off", !book.hasPower);
    this.element.classList.toggle("leads", book.leads);
    this.element.classList.toggle("open", isOpen);
    const is_on_disk = (slip: Slip): boolean => slip === "disk";
    this.disk.hidden = !isOpen;
    this.memory.querySelector<HTMLElement>(".label")!.hidden = !isOpen;
    fill(this.memory.querySelectorAll<HTMLElement>(".place"),
      !isOpen ? book.slips : book.slips.map((slip, order) => !is_on_disk(slip) ? slip : copyInMemory(book, order < recalled)));
    fill(this.disk.querySelectorAll<HTMLElement>(".place"), book.slips.map((slip) => is_on_disk(slip) ? "disk" : "none"));
    say(this.speech, speech.text);
    this.speech.classList.toggle("bad", speech.isBad ?? false);
    const ack = this.element.querySelector<HTMLElement>(".ack");
    if (ack !== null) ack.hidden = !speech.text.startsWith("“");
    this.plug.disabled = !plugs || !book.hasPower;
    this.plug.ariaHidden = String(this.plug.disabled);  // then it is only a picture
  }

  private part<T extends HTMLElement>(selector: string): T { return this.element.querySelector<T>(selector)!; }
}

// An order that is on disk is in memory, too, until the power fails. Then the book reads its disk again.
const copyInMemory = (book: Book, isRecalled: boolean): Slip =>
  !book.hasPower ? "fading" : book.hasRestarted && !isRecalled ? "none" : "memory";

// What a book says of its orders.
export function speechOf(picture: Picture, book: Book): Speech {
  const is_alone = picture.books.length === 1;
  if (!book.hasPower) return { text: is_alone ? "" : "no power" };
  const lost = book.slips.filter((slip) => slip === "lost").length;
  if (lost > 0) return { text: `${lost} lost`, isBad: true };
  if (!is_alone) return { text: book.leads ? "takes the orders" : "copies them" };
  if (picture.acked === 0) return { text: "" };
  if (book.hasRestarted) return { text: "all there" };
  return { text: picture.acked === 1 ? "“Got it.”" : `“Got it.” × ${picture.acked}` };
}
