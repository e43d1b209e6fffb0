# SPDX-License-Identifier: Apache-2.0
import asyncio
import os

from aiokafka import AIOKafkaConsumer


async def main():
    async with AIOKafkaConsumer("incoming", bootstrap_servers=os.environ["BOOTSTRAP_SERVERS"].split(","),
                                group_id="billing", auto_offset_reset="earliest") as consumer:
        async for _ in consumer:
            pass

asyncio.run(main())
