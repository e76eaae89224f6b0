"""Wrong: it waits five seconds at most, and then reports a success."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    for line in sys.stdin:
        producer.produce("orders", value=line.strip())
    producer.flush(5)


main()
