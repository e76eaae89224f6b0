"""Wrong: after an abort it goes on with the next order."""

import os

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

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
        try:
            producer.begin_transaction()
            producer.produce("bills", key=order.key(), value=order.value())
            offset = TopicPartition("orders", 0, order.offset() + 1)
            producer.send_offsets_to_transaction([offset], consumer.consumer_group_metadata())
            producer.commit_transaction()
        except KafkaException:
            producer.abort_transaction()


main()
