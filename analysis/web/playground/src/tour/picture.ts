// SPDX-License-Identifier: Apache-2.0
// What the tour shows of a run: what became of each of the first orders, in every order book and in the kitchen.
import type { Broker, Client, Log, Scene } from "../scene.js";

export const ORDERS = 12;

// "fading" was only in memory, and its book has no power. In the kitchen, "orphan" is being cooked, but is on record nowhere.
export type Slip = "none" | "memory" | "disk" | "fading" | "lost" | "cooking" | "orphan";

export interface Book {
  name: string;
  hasPower: boolean;
  hasRestarted: boolean;  // so that its memory has nothing from before
  leads: boolean;
  slips: Slip[];
}

export interface Picture {
  books: Book[];
  kitchen: Slip[];
  acked: number;
  lost: number;
}

const each = (slip: (order: number) => Slip): Slip[] => Array.from({ length: ORDERS }, (_, order) => slip(order));

// The picture of a single book with its first order. It needs no cluster, which is still loading.
export function firstOrder(isWritten: boolean, isAcked: boolean, isRead: boolean): Picture {
  const only = (slip: Slip, is_there: boolean): Slip[] => each((order) => is_there && order === 0 ? slip : "none");
  const book: Book = { name: "book-1", hasPower: true, hasRestarted: false, leads: true, slips: only("memory", isWritten) };
  return { books: [book], kitchen: only("cooking", isRead), acked: isAcked ? 1 : 0, lost: 0 };
}

const clientOf = (scene: Scene, writes: boolean): Client => scene.clients.find((client) => client.writes === writes)!;
export const ackedCount = (scene: Scene): number => clientOf(scene, true).acked;
export const readCount = (scene: Scene): number => clientOf(scene, false).read;
export const hasLeader = (scene: Scene): boolean => scene.brokers.some(({ logs }) => logs[0]?.leads);

const hasPower = (broker: Broker): boolean => broker.state === "up" || broker.state === "paused";

function slipOf(log: Log, order: number, has_power: boolean): Slip {
  if (has_power && order >= log.lost[0] && order < log.lost[1]) return "lost";
  if (order >= log.end) return "none";
  return order < log.platter ? "disk" : has_power ? "memory" : "fading";
}

// `restarted` has the names of the books that have been without power.
export function pictureOf(scene: Scene, restarted: ReadonlySet<string>): Picture {
  const read = readCount(scene);
  const [from, to] = scene.brokers[0]?.logs[0]?.lost ?? [0, 0];
  return {
    books: scene.brokers.map((broker) => {
      const log = broker.logs[0];
      return {
        name: broker.name, hasPower: hasPower(broker), hasRestarted: restarted.has(broker.name), leads: log?.leads ?? false,
        slips: each((order) => log === undefined ? "none" : slipOf(log, order, hasPower(broker))),
      };
    }),
    kitchen: each((order) => order >= read ? "none" : order >= from && order < to ? "orphan" : "cooking"),
    acked: Math.min(ORDERS, ackedCount(scene)), lost: clientOf(scene, true).lost,
  };
}
