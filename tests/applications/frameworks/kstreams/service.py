# SPDX-License-Identifier: Apache-2.0
"""kstreams: commits each input by hand after its result is acknowledged. An error restarts the stream."""
import asyncio
import json
import os

import aiorun
from kstreams import ConsumerRecord, Send, Stream, TopicPartition, create_engine
from kstreams.backends.kafka import Kafka
from kstreams.consts import StreamErrorPolicy

engine = create_engine(title="billing", backend=Kafka(bootstrap_servers=os.environ["BOOTSTRAP_SERVERS"].split(",")))


@engine.stream("incoming", group_id="billing", auto_offset_reset="earliest", enable_auto_commit=False,
               error_policy=StreamErrorPolicy.RESTART)
async def bill(cr: ConsumerRecord, stream: Stream, send: Send) -> None:
    await send("orders", value=json.dumps({**json.loads(cr.value), "billed": True}).encode())
    await stream.commit({TopicPartition(cr.topic, cr.partition): cr.offset + 1})


async def stop(_: asyncio.AbstractEventLoop) -> None:
    await engine.stop()


aiorun.run(engine.start(), stop_on_unhandled_errors=True, shutdown_callback=stop)
