"""Wrong: the leader answers before its followers have the record."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "acks": 1})
    for line in sys.stdin:
        producer.produce("orders", value=line.strip().encode())
    producer.flush()


main()
