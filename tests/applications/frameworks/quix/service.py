# SPDX-License-Identifier: Apache-2.0
"""Quix Streams: at least once by default. Each checkpoint flushes the results, then commits the inputs."""
import os

from quixstreams import Application

app = Application(broker_address=os.environ["BOOTSTRAP_SERVERS"], consumer_group="billing", auto_offset_reset="earliest")
app.dataframe(app.topic("incoming")).apply(lambda order: {**order, "billed": True}).to_topic(app.topic("orders"))
app.run()
