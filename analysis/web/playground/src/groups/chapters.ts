// SPDX-License-Identifier: Apache-2.0
// The chapters of the tour about groups. Each is a setup with a question; only the run shows the answer.
import type { Setup } from "./setup.js";

export interface Chapter { id: string; title: string; text: string; setup: Setup }

export const PROTOCOL_TEXTS: Record<Setup["protocol"], string> = {
  eager: "Eager: when the group changes, all consumers give up all their partitions, and wait for each other to rejoin. Then one of them, the group leader, assigns them.",
  cooperative: "Cooperative: all consumers rejoin, but keep reading. Only the partitions that move are given up, and assigned in a second round.",
  new: "New: a broker assigns the partitions, and no consumer rejoins. Each learns of its changes with its next heartbeat.",
};

const THREE: Setup = { partitions: "3", consumers: "3", protocol: "eager", commit: "after", actions: [] };

export const CHAPTERS: [Chapter, ...Chapter[]] = [
  { id: "keys", title: "Keys", setup: THREE,
    text: "A record's key, shown as A to J, decides its partition. Each partition belongs to one consumer of the group. What changes with two partitions?" },
  { id: "add", title: "Add", setup: { ...THREE, consumers: "2", actions: [{ verb: "start", consumer: "c3", ms: 10_000 }] },
    text: "Two consumers cannot keep up, so a third joins after 10 seconds. Which partitions are interrupted? Compare the three protocols." },
  { id: "slow", title: "Slow", setup: { ...THREE, actions: [{ verb: "slow", consumer: "c3", ms: 5000 }] },
    text: "After 5 seconds, c3 runs at half speed for 20 seconds. Watch its lag. Do the others help it? Would a fourth consumer?" },
  { id: "stop", title: "Stop", setup: { ...THREE, actions: [{ verb: "stop", consumer: "c3", ms: 8000 }] },
    text: "After 8 seconds, c3 is stopped: it finishes its records and leaves the group. Where does the next owner continue?" },
  { id: "kill", title: "Kill", setup: { ...THREE, actions: [{ verb: "kill", consumer: "c3", ms: 8000 }] },
    text: "After 8 seconds, c3 is killed. Its session lasts 6 s here; Kafka's default is 45 s. What becomes of its records? Compare a commit before and after processing." },
];
