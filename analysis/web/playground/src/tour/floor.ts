// SPDX-License-Identifier: Apache-2.0
// The floor of the café: draws a picture, and lets orders fly.
import { find } from "../dom.js";
import { BookCard, Speech, speechOf } from "./book_card.js";
import { ORDERS, Picture, Slip } from "./picture.js";
import { drawnSlip, fill, placesFor } from "./slips.js";
import type { Telling } from "./telling.js";

// How a step shows a picture.
export interface Look {
  names: 0 | 1 | 2;         // how many of Kafka's names the reader knows
  isOpen: boolean;          // memory and disk apart
  known: number;            // the kitchen knows of so many orders that they are on record nowhere
  recalled: number;         // after a power failure, a book has read so many orders from its disk
  plugs: boolean;           // the reader can pull them
  speech?: string;          // of a book without power
}
export const PLAIN: Look = { names: 2, isOpen: false, known: 0, recalled: ORDERS, plugs: false };

export class Floor {
  private readonly cafe = find("cafe");
  private readonly books = find("books");
  private readonly rail = find("rail");
  private readonly tray = find("tray");
  private readonly kitchen = find("kitchen");
  private cards: BookCard[] = [];

  // `pull` is called with the number of the book whose plug the reader has pulled.
  constructor(private readonly isStill: boolean, private readonly pull: (book: number) => void) {}

  draw(picture: Picture, look: Look): void {
    const is_alone = picture.books.length === 1;
    if (this.cards.length !== picture.books.length) {
      this.cards = picture.books.map((_, place) => new BookCard(place, is_alone, () => this.pull(place)));
      this.books.replaceChildren(...this.cards.map((card) => card.element));
      this.books.classList.toggle("three", !is_alone);
    }
    if (this.rail.childElementCount === 0) this.rail.append(...placesFor(picture.kitchen));
    this.cafe.classList.toggle("tight", look.isOpen || !is_alone);
    this.cafe.classList.toggle("blackout", picture.books.every((book) => !book.hasPower));
    picture.books.forEach((book, place) => {
      const speech: Speech = !book.hasPower && look.speech !== undefined ? { text: look.speech } : speechOf(picture, book);
      this.cards[place]!.draw(book, speech, look);
    });
    const orders = picture.kitchen.map((slip, order): Slip => slip === "orphan" && order >= look.known ? "cooking" : slip);
    fill(this.rail.querySelectorAll<HTMLElement>(".place"), orders);
    this.kitchen.classList.toggle("puzzled", orders.includes("orphan"));
    this.tray.dataset["is"] = "none";
    for (const name of this.cafe.querySelectorAll<HTMLElement>("[data-name]"))
      name.classList.toggle("known", Number(name.dataset["name"]) <= look.names);
  }

  // Puts the next order on the waiter's tray.
  serve(order: number): void {
    this.tray.replaceChildren(drawnSlip(order));
    this.tray.dataset["is"] = "memory";
  }

  // An order flies from the tray into a book, or from the book into the kitchen.
  async write(telling: Telling, book: number, order: number, ms: number): Promise<void> {
    const to = this.cards[book]!.place(order);
    await this.fly(telling, this.tray, to, order, ms, () => { this.tray.dataset["is"] = "none"; });
  }
  async read(telling: Telling, book: number, order: number, ms: number): Promise<void> {
    await this.fly(telling, this.cards[book]!.place(order), this.rail.children[order]!, order, ms);
  }

  private async fly(telling: Telling, from: Element, to: Element, order: number, ms: number, leave = (): void => {}): Promise<void> {
    if (this.isStill || telling.isHurried) return leave();
    const home = this.cafe.getBoundingClientRect();
    const [start, end] = [from, to].map((place) => place.querySelector(".slip")!.getBoundingClientRect()) as [DOMRect, DOMRect];
    const flying = document.createElement("span");
    flying.className = "flying";
    flying.append(drawnSlip(order));
    Object.assign(flying.style, { left: `${end.left - home.left}px`, top: `${end.top - home.top}px`, width: `${end.width}px`, height: `${end.height}px` });
    this.cafe.append(flying);
    leave();
    flying.animate(
      [{ transform: `translate(${start.left - end.left}px, ${start.top - end.top}px) scale(${start.width / end.width})` }, { transform: "none" }],
      { duration: ms, easing: "cubic-bezier(.45, 0, .25, 1)", fill: "both" });
    try {
      await telling.wait(ms);
    } finally {
      flying.remove();
    }
  }
}
