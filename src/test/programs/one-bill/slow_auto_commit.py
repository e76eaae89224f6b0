"""Wrong: beside its transactions, the consumer commits by itself every ten seconds."""

import os

from confluent_kafka import Consumer, Producer, TopicPartition

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "billing", "auto.commit.interval.ms": 10000}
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
        offset = TopicPartition("orders", 0, order.offset() + 1)
        producer.send_offsets_to_transaction([offset], consumer.consumer_group_metadata())
        producer.commit_transaction()


main()
