"""Wrong: the consumer commits the offset, after the transaction."""

import os

from confluent_kafka import Consumer, Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "billing", "enable.auto.commit": False}
    )
    producer = Producer({"bootstrap.servers": BROKERS, "transactional.id": "billing"})
    producer.init_transactions()
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None or order.error():
            continue
        producer.begin_transaction()
        producer.produce("bills", key=order.key(), value=order.value())
        producer.commit_transaction()
        consumer.commit(asynchronous=False)


main()
