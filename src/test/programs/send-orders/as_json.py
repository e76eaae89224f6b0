"""Wrong: the value gets quotation marks."""

import json
import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    for line in sys.stdin:
        producer.produce("orders", value=json.dumps(line.strip()))
    producer.flush()


main()
