// SPDX-License-Identifier: Apache-2.0
// Formats times, numbers and events.
import type { Run } from "./run.js";
import type { Fields, Value } from "./schema.js";

export function grouped(value: number | bigint): string {
  return value.toString().replace(/\B(?=(\d{3})+(?!\d))/g, ",");
}

// Returns "8.073 s", with enough digits to distinguish times that are `precision` apart.
export function seconds(time: number, precision = 1e6): string {
  const digits = Math.min(9, Math.max(0, Math.ceil(9 - Math.log10(precision) - 1e-9)));
  const unit = 10 ** (9 - digits);  // truncate further digits, like the command line
  return `${((Math.floor(time / unit) * unit) / 1e9).toFixed(digits)} s`;
}

export function plural(count: number, word: string): string { return `${grouped(count)} ${word}${count === 1 ? "" : "s"}`; }

export function bytes(count: number): string {
  if (count < 10_000) return `${grouped(count)} B`;
  return count < 10_000_000 ? `${grouped(Math.round(count / 1000))} kB` : `${grouped(Math.round(count / 1e6))} MB`;
}

export function offsets(from: number, to: number): string { return from === to ? `${from}` : `${from}..${to}`; }

function valueText(value: Value): string {
  if (Array.isArray(value)) {
    const shown = value.slice(0, 3).map(valueText).join(", ");
    return value.length > 3 ? `[${shown}, … ${grouped(value.length)} in all]` : `[${shown}]`;
  }
  if (typeof value === "object") return `{${fieldsText(value)}}`;
  return `${value}`;
}

export function fieldsText(fields: Fields): string {
  return Object.entries(fields).map(([name, value]) => `${name}: ${valueText(value)}`).join(", ");
}

export function fieldRows(fields: Fields): [string, string][] {
  const rows: [string, string][] = [];
  for (const [name, value] of Object.entries(fields)) {
    if (typeof value === "object" && !Array.isArray(value)) {
      for (const [inner, text] of fieldRows(value)) rows.push([`${name}.${inner}`, text]);
    } else {
      rows.push([name, valueText(value)]);
    }
  }
  return rows;
}

// Field names are those of the version that recorded the run; another version may use others.
type Teller = (fields: Record<string, any>) => string;
const TELLERS: Record<string, Teller> = {
  "client.send_invoked": (f) => `sends record ${f["send_id"]}`,
  "client.send_acked": (f) => `gets the ack: record ${f["send_id"]} is at offset ${f["offset"]}`,
  "client.send_failed": (f) => `gets an error: record ${f["send_id"]} failed, ${f["error"]}`,
  "client.send_unknown": (f) => `gives up on record ${f["send_id"]}, outcome unknown: ${f["error"]}`,
  "client.fetch_sent": (f) => `fetches from offset ${f["offset"]} on`,
  "client.polled": (f) => `receives ${plural((f["records"] as Value[]).length, "record")}, high watermark ${f["high_watermark"]}`,
  "client.position_reset": (f) => `continues at offset ${f["offset"]}: ${f["reason"]}`,
  "client.read_through": (f) => `has read ${f["start_offset"]}..${Number(f["end_offset"]) - 1}`,
  "broker.request": (f) => `${f["api"]} request from ${f["client_id"]}, ${bytes(f["bytes"])}`,
  "broker.acked": (f) => `acks offset ${offsets(f["base_offset"], f["last_offset"])}` +
    (f["promises_flush"] ? ", with a guarantee of fsync" : ", without a guarantee of fsync"),
  "broker.refused": (f) => `rejects ${f["api"]}: ${f["error"]}`,
  "broker.log_dir_failed": (f) => `gives up ${f["directory"]}: ${f["reason"]}`,
  "broker.started": (f) => `serves ${f["endpoint"]}`,
  "broker.leader_began": (f) => `leads ${f["topic"]}-${f["partition"]} in epoch ${f["epoch"]}, from offset ${f["end_offset"]} on`,
  "broker.leader_ended": (f) => `stops leading ${f["topic"]}-${f["partition"]}`,
  "broker.high_watermark": (f) => `${f["topic"]}-${f["partition"]}: everything before ${f["offset"]} is committed`,
  "controller.partition": (f) => `${f["topic"]}-${f["partition"]}: ` +
    (f["leader"] < 0 ? "no leader" : `node ${f["leader"]} leads in epoch ${f["epoch"]}`) + `, ISR: ${(f["in_sync"] as Value[]).join(", ") || "none"}`,
  "controller.stored_vote": (f) => `has epoch ${f["epoch"]} on its disk` + (f["candidate"] < 0 ? "" : ` and a vote for node ${f["candidate"]}`),
  "controller.vote": (f) => `votes for node ${f["candidate"]} in epoch ${f["epoch"]}`,
  "log.appended": (f) => `appends ${offsets(f["batch"]["base_offset"], f["batch"]["last_offset"])} to ${f["topic"]}-${f["partition"]}`,
  "log.flushed": (f) => `${f["topic"]}-${f["partition"]}: everything before ${f["end_offset"]} is durable, according to the log`,
  "log.file": (f) => `${f["topic"]}-${f["partition"]} continues in ${f["path"]}`,
  "log.recovered": (f) => `${f["topic"]}-${f["partition"]} is recovered ` +
    (f["end_offset"] === f["start_offset"] ? `empty, at offset ${f["end_offset"]}` : `with ${f["start_offset"]}..${Number(f["end_offset"]) - 1}`),
  "log.audited": (f) => `${f["topic"]}-${f["partition"]} holds ${f["start_offset"]}..${Number(f["end_offset"]) - 1}, indexes ${f["indexes_match"] ? "match" : "differ"}`,
  "log.truncated": (f) => `${f["topic"]}-${f["partition"]} is truncated at ${f["end_offset"]}: ${f["reason"]}`,
  "log.fenced": (f) => `${f["topic"]}-${f["partition"]} rejects all writes: ${f["reason"]}`,
  "disk.write": (f) => `writes ${bytes(f["length"])} at ${grouped(f["offset"])}`,
  "disk.sync": (f) => `fsync: ${bytes(f["bytes"])} reach the disk`,
  "disk.sync_directory": (f) => `fsync of a directory: ${plural(f["changes"], "name")} reach the disk`,
  "disk.write_back": (f) => `the kernel writes ${bytes(f["bytes"])} back`,
  "disk.read_only": () => "the file system is read-only from here on",
  "disk.name": (f) => `${String(f["change"]).replaceAll("_", " ")} ${f["path"]}`,
  "disk.lost": (f) => `${bytes(f["length"])} at ${grouped(f["offset"])} are dropped: ${f["why"]}`,
  "disk.damaged": (f) => `${bytes(f["length"])} at ${grouped(f["offset"])} are damaged: ${f["why"]}`,
  "disk.error": (f) => `${f["action"]} fails: ${f["error"]}`,
  "disk.power_loss": (f) => f["bytes"] === 0 ? "no unsynced data was lost" : `${bytes(f["bytes"])} of ${f["files"]} files are lost`,
  "disk.file_loss": (f) => `${f["path"]}: ${bytes(f["lost_bytes"])} are lost`,
  "net.delivered": (f) => `${bytes(f["bytes"])} arrive`,
  "net.rule_effect": (f) => `${f["action"]} on the way`,
  "net.connect": (f) => `connects to ${f["host"]}`,
  "net.connect_failed": (f) => `no connection: ${f["reason"]}`,
  "net.connection_lost": (f) => `loses the connection: ${f["reason"]}`,
  "node.started": (f) => `${f["name"]} starts`,
  "node.crashed": (f) => `${f["name"]} goes down: ${String(f["how"]).replaceAll("_", " ")}`,
  "node.stopped": (f) => `${f["name"]} shuts down`,
  "fault.injected": (f) => `fault ${f["fault"]}: ${String(f["what"]).replaceAll("_", " ")} ${f["detail"]}`,
  "fault.healed": (f) => `fault ${f["fault"]} is over: ${f["effects"]} effects`,
  "run.tail_started": () => "no more faults from here on",
};

// Describes an event in a short sentence without its subject.
export function tell(run: Run, event: number): string {
  const fields = run.payload(event);
  const teller = TELLERS[run.kindName(event)];
  if (teller) {
    try {
      return teller(fields);
    } catch {
      // The payload comes from another version: show its fields.
    }
  }
  return fieldsText(fields) || run.kindName(event);
}
