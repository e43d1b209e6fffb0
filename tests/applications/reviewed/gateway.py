# SPDX-License-Identifier: Apache-2.0
"""Writes the body of each request to `orders`. Usage: gateway.py SERVERS [hasty] [wedges] [NAME=VALUE]"""
import struct
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

from confluent_kafka import Producer

settings = dict(word.split("=") for word in sys.argv if "=" in word)
producer = Producer({"bootstrap.servers": sys.argv[1], "message.timeout.ms": 2000, **settings})
errors = []


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        if "wedges" not in sys.argv:
            errors.clear()
        number = int(self.rfile.read(int(self.headers["Content-Length"])))
        producer.produce("orders", struct.pack(">q", number), on_delivery=lambda error, _: errors.append(error))
        producer.flush(0 if "hasty" in sys.argv else 5)
        self.send_response(202 if "hasty" in sys.argv or not any(errors) else 503)
        self.end_headers()


HTTPServer(("", 8000), Orders).serve_forever(60)
