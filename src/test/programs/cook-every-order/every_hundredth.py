"""Wrong: it commits every hundredth order, and never waits for a meal."""

import os

from confluent_kafka import Consumer, Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "kitchen", "enable.auto.commit": False}
    )
    producer = Producer({"bootstrap.servers": BROKERS, "enable.idempotence": True})
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None or order.error():
            continue
        producer.produce("meals", key=order.key(), value=order.value())
        if order.offset() % 100 == 99:
            consumer.commit(order, asynchronous=False)


main()
