"""Wrong: a thread of the library commits while the meals are on their way."""

import os

from confluent_kafka import Consumer, Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "kitchen"}
    )
    producer = Producer({"bootstrap.servers": BROKERS})
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None or order.error():
            continue
        producer.produce("meals", key=order.key(), value=order.value())


main()
