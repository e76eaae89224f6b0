"""Wrong: each course of a guest has another key."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    for line in sys.stdin:
        producer.produce("orders", key=line.strip(), value=line.strip())
    producer.flush()


main()
