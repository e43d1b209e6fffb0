# SPDX-License-Identifier: Apache-2.0
"""FastStream: commits each input after its result is acknowledged, and reads it again after an error.

Release 0.6.1 leaves automatic commits on in spite of the policy (ag2ai/faststream#2610). A kill then drops the input in
work if an automatic commit has covered it. The report has a handler of 20 s and the default interval of 5 s. Here both
are shorter, so that the service keeps up with ten inputs a second. In 0.7.8 the interval has no effect.
"""
import asyncio
import os

from faststream import AckPolicy, FastStream
from faststream.confluent import KafkaBroker

broker = KafkaBroker(os.environ["BOOTSTRAP_SERVERS"].split(","))


@broker.publisher("orders")
@broker.subscriber("incoming", group_id="billing", auto_offset_reset="earliest", ack_policy=AckPolicy.NACK_ON_ERROR,
                   auto_commit_interval_ms=20)
async def bill(order: dict[str, object]) -> dict[str, object]:
    await asyncio.sleep(0.05)  # the work
    return {**order, "billed": True}


asyncio.run(FastStream(broker).run())
