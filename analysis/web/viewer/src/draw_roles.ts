// SPDX-License-Identifier: Apache-2.0
// At the top of a replica's chart: when it led its partition, and whether it was in the ISR.
import type { Outage, PartitionState } from "./about.js";
import type { Painter } from "./draw_lanes.js";
import { GUTTER, Row } from "./layout.js";
import type { Log, Run } from "./run.js";

type Role = "leads" | "in the ISR" | "in the ELR" | "not in the ISR";

export function roleOf(node: number, state: PartitionState): Role {
  if (state.leader === node) return "leads";
  if (state.inSync.includes(node)) return "in the ISR";
  return state.eligible.includes(node) ? "in the ELR" : "not in the ISR";
}

// Returns what the controllers had decided about the partition at `time`, if it existed.
export function stateAt(run: Run, partition: string, time: number): PartitionState | undefined {
  return run.about.partitions[partition]?.filter((state) => state.time <= time).pop();
}

interface Span { from: number; to: number; text: string; role: Role }

function spans(run: Run, log: Log): Span[] {
  const states = run.about.partitions[log.partition] ?? [];
  const found: Span[] = [];
  states.forEach((state, i) => {
    const role = roleOf(log.node, state);
    const text = role === "leads" ? `leads, epoch ${state.epoch}` : role;
    const to = states[i + 1]?.time ?? run.end;
    const last = found[found.length - 1];
    if (last?.text === text) last.to = to;
    else found.push({ from: state.time, to, text, role });
  });
  return run.about.outages.filter((outage) => outage.node === log.node).reduce(without, found);
}

// A node that is down neither leads nor follows, whatever the controllers still believe.
function without(spans: Span[], outage: Outage): Span[] {
  return spans.flatMap((span) => [{ ...span, to: Math.min(span.to, outage.from) }, { ...span, from: Math.max(span.from, outage.to) }])
    .filter(({ from, to }) => from < to);
}

// Draws a thick bar for a leader, a line for a member of the ISR, dots for an eligible leader replica (ELR), and nothing for
// other replicas.
export function drawRoles({ context, palette, layout, run }: Painter, log: Log, row: Row): void {
  context.font = "600 11px system-ui, sans-serif";
  context.textAlign = "left";
  for (const { from, to, text, role } of spans(run, log)) {
    const x = Math.max(layout.x(from), GUTTER);
    const right = Math.min(layout.x(to), layout.width);
    if (right <= x) continue;
    const top = row.top + 3;
    context.strokeStyle = palette.ink;
    context.lineWidth = role === "leads" ? 5 : 1.5;
    context.setLineDash(role === "in the ELR" ? [2, 4] : []);
    if (role !== "not in the ISR") {
      context.beginPath();
      context.moveTo(x + 1, top);
      context.lineTo(right - 1, top);
      context.stroke();
    }
    context.setLineDash([]);
    const width = context.measureText(text).width;
    const left = Math.max(x, GUTTER + 36);  // beside the numbers of the scale
    if (left + width + 12 > right) continue;
    context.fillStyle = palette.paper;
    context.fillRect(left + 3, top + 4, width + 6, 14);
    context.fillStyle = role === "not in the ISR" ? palette.fault : palette.ink;
    context.fillText(text, left + 6, top + 11);
  }
}
