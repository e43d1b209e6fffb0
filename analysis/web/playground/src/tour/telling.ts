// SPDX-License-Identifier: Apache-2.0
// One telling of a step. It has the pauses, and ends as soon as the reader goes elsewhere.

export class Stopped extends Error {}

export class Telling {
  private hasEnded = false;
  private wake = (): void => {};

  // A hurried telling makes no pauses, so that only its end can be seen.
  constructor(public isHurried: boolean, private readonly isStill: boolean, private readonly parent?: Telling) {}

  // Returns a telling that shows nothing. It ends with this one.
  silent(): Telling { return new Telling(true, this.isStill, this); }
  get isSilent(): boolean { return this.parent !== undefined; }

  end(): void {
    this.hasEnded = true;
    this.wake();
  }

  hurry(): void {
    this.isHurried = true;
    this.wake();
  }

  get isOver(): boolean { return this.hasEnded || (this.parent?.isOver ?? false); }

  // Call it after each await.
  check(): void { if (this.isOver) throw new Stopped(); }

  async wait(ms: number): Promise<void> {
    this.check();
    if (!this.isHurried) {
      await new Promise<void>((done) => {
        const timer = setTimeout(done, ms);
        this.wake = () => { clearTimeout(timer); done(); };
      });
    }
    this.check();
  }

  // A pause between two things that move. There is none if nothing moves.
  async tick(ms: number): Promise<void> {
    if (this.isStill) this.check(); else await this.wait(ms);
  }

  // Waits until `done` is called, or the telling is hurried.
  async gate(offer: (done: () => void) => void): Promise<void> {
    this.check();
    if (!this.isHurried) await new Promise<void>((done) => { this.wake = done; offer(done); });
    this.check();
  }
}
