// SPDX-License-Identifier: Apache-2.0
// Setup: everything that the user has chosen and done in the tour about groups, and the run that results from it.
import type { Opening } from "../scene.js";

export const CONSUMERS = ["c1", "c2", "c3", "c4", "c5", "c6"];
export const ACTIONS_MAX = 200;
export const SLOW_S = 20;
export const COUNTS = ["1", "2", "3", "4", "5", "6"] as const;
export const SWITCHES = { partitions: COUNTS, protocol: ["eager", "cooperative", "new"], commit: ["before", "after"] } as const;
export const VERBS = ["start", "slow", "stop", "kill"] as const;

export type Switch = keyof typeof SWITCHES;
export type Verb = typeof VERBS[number];
export interface Action { verb: Verb; consumer: string; ms: number }
export type Setup = { [name in Switch]: typeof SWITCHES[name][number] } & {
  consumers: typeof COUNTS[number];  // at the start
  actions: Action[];  // sorted by time
};

// The parts of ../../cafe/group.json that a setup changes.
export interface Template { topics: { orders: object }; clients: [object, { config: object }] }

// With the new protocol, the brokers set the same two times.
const CLASSIC = { "session.timeout.ms": 6000, "heartbeat.interval.ms": 2000 };
const PROTOCOLS: Record<Setup["protocol"], object> = {
  eager: { ...CLASSIC, "partition.assignment.strategy": "range" },
  cooperative: { ...CLASSIC, "partition.assignment.strategy": "cooperative-sticky" },
  new: { "group.protocol": "consumer" },
};
const FAULTS = {
  slow: { kind: "clock_drift", ppm: -500_000, for: `${SLOW_S}s` },
  stop: { kind: "stop", restart_after: "never" },
  kill: { kind: "kill", restart_after: "never" },
};

export function wordsOf({ verb, consumer }: Action): string[] {
  return verb === "start" ? ["start", consumer] : ["fault", JSON.stringify({ ...FAULTS[verb], node: consumer })];
}

// A run cannot gain machines, so it has all consumers, and those that may be added later are down from its start.
export function openingOf(template: Template, setup: Setup, to_ms: number): Opening {
  const [producer, consumer] = template.clients;
  const config = { ...consumer.config, ...PROTOCOLS[setup.protocol], "application.commit": setup.commit };
  const scenario = {
    ...template,
    topics: { orders: { ...template.topics.orders, partitions: Number(setup.partitions) } },
    clients: [producer, ...CONSUMERS.map((id) => ({ ...consumer, id, config, start: "1ms" }))],
    faults: { timeline: CONSUMERS.slice(Number(setup.consumers)).map((node) => ({ at: "1us", ...FAULTS.kill, node })) },
  };
  const clicks = setup.actions.map((action) => ({ at: action.ms * 1e6, words: wordsOf(action) }));
  return { scenario: JSON.stringify(scenario), seed: "", settings: [], clicks, to: to_ms * 1e6, showsGroup: true };
}
