"""Right: one transaction for each order, and a new transactional id at each start."""

import os
import uuid

from confluent_kafka import Consumer, Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "billing", "enable.auto.commit": False}
    )
    producer = Producer({"bootstrap.servers": BROKERS, "transactional.id": uuid.uuid4().hex})
    producer.init_transactions()
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None or order.error():
            continue
        producer.begin_transaction()
        producer.produce("bills", key=order.key(), value=order.value())
        producer.send_offsets_to_transaction(
            consumer.position(consumer.assignment()), consumer.consumer_group_metadata()
        )
        producer.commit_transaction()


main()
