"""Sends each line of its input to the topic orders.

It does not pass all tests yet. "vitrine exercise send-orders" prints the task.
It needs the package confluent-kafka: pip install confluent-kafka
"""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092")


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS, "acks": 1})
    for line in sys.stdin:
        order = line.strip()
        producer.produce("orders", value=order.encode())
        print("sent", order)
    producer.flush()


if __name__ == "__main__":
    main()
