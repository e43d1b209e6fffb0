# SPDX-License-Identifier: Apache-2.0
"""Counts harm from the events of clients, as a witness that shares no code with model/harm. Values must be unique."""
import collections
import json


def recount(lines, is_compacted=False):
    """Returns the least and the greatest count of each kind. They differ by the records that the last reader could not look for."""
    sends, transactions, inputs, bounds, begun = {}, {}, {}, {}, set()
    careful, last_readers, delivered, withheld = set(), set(), set(), set()
    found, seen = collections.defaultdict(set), collections.defaultdict(set)
    refused = 0
    for event in map(json.loads, lines):
        kind, said, who = event["kind"].removeprefix("client."), event["payload"], (event["node"], event["entity"])
        place = (said.get("topic"), said.get("partition"))
        if kind in ("reads_committed", "read_begun"):
            (careful if kind == "reads_committed" else last_readers).add(who)
            begun.add(place)
        elif kind == "read_through":
            bounds[place] = range(said["start_offset"], said["end_offset"])
        elif kind == "transaction_begun":
            transactions[who] = {}
        elif kind == "transaction_ended":
            transactions.pop(who, {}).update(said)
        elif kind == "record_derived":
            inputs[said["digest"]] = (place, said["offset"])
        elif kind == "send_invoked":
            sends[said["digest"], event["id"]] = sends[who, said["send_id"]] = {**said, "key": (place, said["digest"]), "in": transactions.get(who, {})}
        elif kind in ("send_acked", "send_failed", "send_unknown"):
            sends.pop((who, said["send_id"]), {}).update(said, begun=frozenset(begun))
        elif kind == "send_refused":
            refused += 1
        elif kind == "passed_over" and who in careful:
            withheld.update((place, offset) for offset in range(said["offset"], said["end_offset"]))
        elif kind == "polled":
            for record in said["records"]:
                (found if who in last_readers else seen)[place, record["digest"]].add(record["offset"])
                if who in careful:
                    delivered.add((place, record["digest"]))
    sure, possible, results = collections.Counter(refused=refused), collections.Counter(), collections.defaultdict(list)
    for send in {id(each): each for each in sends.values()}.values():
        key, outcome = send["key"], send["in"].get("outcome")
        shown = bounds.get(key[0])
        is_whole = shown is not None and shown.start == 0 and not is_compacted
        if "offset" not in send:
            (sure if "error" in send else possible)["refused"] += 1
        elif key not in found:
            (sure if is_whole and (send["offset"] in shown or (send["acks"] == -1 and key[0] not in send["begun"])) else possible)["lost"] += 1
        else:
            sure["lost"] += outcome == "committed" and key not in delivered and (key[0], send["offset"]) in withheld
        sure["doubled"] += max(0, len(found.get(key, ())) - 1)
        possible["doubled"] += 0 if is_whole else len(seen[key])
        sure["aborted_but_read"] += outcome == "aborted" and key in delivered
        if key[1] in inputs and (key in delivered or outcome == "committed"):
            results[inputs[key[1]]].append(key in delivered or key in found)
    for each in results.values():
        # After a loss, another input may have the same offset.
        (sure if sum(each) > 1 and not sure["lost"] + possible["lost"] else possible)["processed_twice"] += len(each) > 1
    return {kind: (sure[kind], sure[kind] + possible[kind]) for kind in ("lost", "refused", "doubled", "processed_twice", "aborted_but_read")}
