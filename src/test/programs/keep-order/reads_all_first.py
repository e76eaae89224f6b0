"""Wrong: it sends nothing until its input ends."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    for line in sys.stdin.readlines():
        producer.produce("orders", key=line.split(":")[0], value=line.strip())
    producer.flush()


main()
