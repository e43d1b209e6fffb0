# SPDX-License-Identifier: Apache-2.0
"""Goal: the judge notices each violated guarantee of a log. Method: for each, a short sequence of events that violates it."""

from collections.abc import Callable

import pytest

from faultline.project.judge import Broken, Judge


def judge(*entries: str) -> Judge:
    made = Judge()
    for entry in entries:
        made.asked(entry)
    return made


def lost_after_ack(one: Judge) -> None:
    one.acked("r1", "A", 0)
    one.shown(1, ("B",))


def acked_after_another_was_seen(one: Judge) -> None:
    one.shown(1, ("B",))
    one.acked("r1", "A", 0)


def two_orders(one: Judge) -> None:
    one.shown(1, ("A", "B"))
    one.shown(2, ("B",))


def twice(one: Judge) -> None:
    one.shown(1, ("A", "A"))


def invented(one: Judge) -> None:
    one.shown(1, ("C",))


def two_offsets(one: Judge) -> None:
    one.acked("r1", "A", 0)
    one.acked("r1", "A", 1)


def two_entries_at_one_offset(one: Judge) -> None:
    one.acked("r1", "A", 0)
    one.acked("r2", "B", 0)


def two_leaders(one: Judge) -> None:
    one.leads(1, 3)
    one.leads(2, 3)


@pytest.mark.parametrize(
    ("story", "promise"),
    [
        (lost_after_ack, "acked is kept"),
        (acked_after_another_was_seen, "acked is kept"),
        (two_orders, "one order"),
        (twice, "no duplicates"),
        (invented, "nothing invented"),
        (two_offsets, "one place"),
        (two_entries_at_one_offset, "one place"),
        (two_leaders, "one leader"),
    ],
)
def test_a_broken_promise_is_noticed(story: Callable[[Judge], None], promise: str) -> None:
    with pytest.raises(Broken) as broken:
        story(judge("A", "B"))
    assert broken.value.promise == promise


def test_a_good_story_is_left_alone() -> None:
    one = judge("A", "A", "B")
    one.leads(1, 3)
    one.leads(1, 3)
    one.leads(2, 4)
    one.shown(1, ("A",))
    one.acked("r2", "A", 1)
    one.shown(2, ("A", "A", "B"))
    one.shown(1, ())  # it has restarted, and knows less
    assert one.at_rest({1: ("A", "A"), 2: ("A", "A", "B")}) == "consumers of n1 see 2 of 3 entries"
    assert not one.at_rest({1: ("A", "A", "B"), 2: ("A", "A", "B")})
