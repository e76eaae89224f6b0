"""Wrong: the partition of a guest depends on who came first after the start."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    seats: dict[str, int] = {}
    for line in sys.stdin:
        guest = line.split(":")[0]
        seat = seats.setdefault(guest, len(seats) % 3)
        producer.produce("orders", key=guest, value=line.strip(), partition=seat)
    producer.flush()


main()
