// SPDX-License-Identifier: Apache-2.0
// What a step of the tour can do: say something, show a picture, let orders fly, wait, and run the café. A hurried telling
// shows only its last state.
import type { Cafe, RunName } from "./cafe.js";
import { Floor, Look, PLAIN } from "./floor.js";
import { ackedCount, firstOrder, ORDERS, Picture, readCount } from "./picture.js";
import type { Telling } from "./telling.js";

export type Words = (string | Node)[];
export type Say = (text: string, aside: Words) => void;

const SLOW = { fly: 480, tick: 420 }, FAST = { fly: 240, tick: 60 };
const SLOW_ORDERS = 3;  // the first ones, so that the eye can follow
const LOADING_MS = 800;

export class Narrator {
  picture = firstOrder(false, false, false);
  private look = PLAIN;
  private words: [string, Words] = ["", []];

  constructor(readonly cafe: Cafe, private readonly floor: Floor, readonly telling: Telling, private readonly write: Say) {}

  say(text: string, ...aside: Words): void {
    this.words = [text, aside];
    if (!this.telling.isHurried) this.write(text, aside);
  }

  show(picture: Picture, look: Partial<Look> = {}): void {
    this.picture = picture;
    this.look = { ...PLAIN, ...look };
    if (!this.telling.isHurried) this.floor.draw(picture, this.look);
  }

  // Shows and says the latest again. A hurried telling needs it at its end, and before the reader has to do something.
  settle(): void {
    this.write(...this.words);
    this.floor.draw(this.picture, this.look);
  }

  wait(ms: number): Promise<void> { return this.telling.wait(ms); }

  // Opens a run. The first time, the cluster may still be loading.
  async open(run: RunName): Promise<void> {
    const [text, aside] = this.words;
    const timer = setTimeout(() => {
      if (this.telling.isOver) return;
      const loading = "The cluster is loading …";
      if (this.telling.isHurried) this.write(loading, []); else this.write(text, [loading]);
    }, LOADING_MS);
    try {
      await this.cafe.open(this.telling, run);
    } finally {
      clearTimeout(timer);
    }
    this.say(text, ...aside);
  }

  async serve(order: number, ms: number): Promise<void> {
    this.floor.serve(order);
    await this.floor.write(this.telling, this.leader, order, ms);
  }
  async read(order: number, ms: number): Promise<void> { await this.floor.read(this.telling, this.leader, order, ms); }

  // Runs the café until it has all orders, and shows the way of each one.
  async takeOrders(look: Partial<Look> = {}): Promise<void> {
    for (let order = this.picture.acked; order < ORDERS; ++order) {
      const after = await this.cafe.until(this.telling, (scene) => ackedCount(scene) > order && readCount(scene) > order);
      await this.bring(order, after, look);
    }
  }

  // An order takes a few milliseconds. Here its stages follow each other so slowly that they can be seen.
  private async bring(order: number, after: Picture, look: Partial<Look>): Promise<void> {
    const { fly, tick } = order < SLOW_ORDERS ? SLOW : FAST;
    const { picture: before, leader } = this;
    if (!this.telling.isHurried) await this.serve(order, fly);
    const is_on_disk = after.books.some((book) => book.slips[order] === "disk");
    const copies = after.books.map((_, place) => place).filter((place) => place !== leader);
    for (let count = 0; count <= copies.length; ++count) {
      const having = [leader, ...copies.slice(0, count)];
      const books = before.books.map((book, place) => having.includes(place)
        ? { ...book, slips: book.slips.map((slip, place) => place === order ? "memory" as const : slip) } : book);
      this.show({ ...before, books }, look);
      if (is_on_disk || count < copies.length) await this.telling.tick(tick);
    }
    if (is_on_disk) {
      this.show({ ...before, books: after.books }, look);
      await this.telling.tick(tick);
    }
    this.show(after, look);
    await this.telling.tick(FAST.tick);
  }

  private get leader(): number { return Math.max(0, this.picture.books.findIndex((book) => book.leads)); }
}
