"""Writes a bill for each order.

It does not pass all tests yet. "vitrine exercise one-bill" prints the task.
It needs the package confluent-kafka: pip install confluent-kafka
"""

import os

from confluent_kafka import Consumer, Producer

BROKERS = os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092")


def main() -> None:
    consumer = Consumer(
        {
            "bootstrap.servers": BROKERS,
            "group.id": "billing",
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
        }
    )
    producer = Producer({"bootstrap.servers": BROKERS})
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None:
            continue
        if order.error():
            print(order.error())
            continue
        producer.produce("bills", key=order.key(), value=order.value())
        print("billed", order.key().decode())
        producer.flush()
        consumer.commit(asynchronous=False)


if __name__ == "__main__":
    main()
