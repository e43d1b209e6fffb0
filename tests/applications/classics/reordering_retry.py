# SPDX-License-Identifier: Apache-2.0
"""Produces a record again if it has failed, behind later ones. The fix is to leave retries to an idempotent producer."""
import itertools
import time

from confluent_kafka import KafkaError, Message, Producer
from shop import FIXED, KAFKA, ORDERS, announced, expect_none

settings = {"enable.idempotence": True, "delivery.timeout.ms": 0} if FIXED else {"delivery.timeout.ms": 3000}
producer = Producer({**KAFKA, **settings})


def retry(error: KafkaError | None, record: Message) -> None:
    if error:
        producer.produce("orders", record.value(), on_delivery=retry)


for order in range(max(announced("resume"), default=-1) + 1, ORDERS):
    producer.produce("orders", str(order), on_delivery=None if FIXED else retry)
    time.sleep(0.5)
    producer.poll(0)
producer.flush()
firsts = dict.fromkeys(announced())
expect_none("overtaken", {later for earlier, later in itertools.pairwise(firsts) if later < earlier})
