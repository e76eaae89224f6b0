"""Wrong: it takes a commit that timed out for one that failed."""

import os

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = Consumer(
        {"bootstrap.servers": BROKERS, "group.id": "billing", "enable.auto.commit": False}
    )
    settings = {"bootstrap.servers": BROKERS, "transactional.id": "billing"}
    producer = Producer(settings)
    producer.init_transactions()
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1.0)
        if order is None or order.error():
            continue
        for _ in range(3):
            producer.begin_transaction()
            producer.produce("bills", key=order.key(), value=order.value())
            offset = TopicPartition("orders", 0, order.offset() + 1)
            producer.send_offsets_to_transaction([offset], consumer.consumer_group_metadata())
            try:
                producer.commit_transaction(5)
                break
            except KafkaException:
                producer = Producer(settings)
                producer.init_transactions()
        else:
            raise SystemExit(1)


main()
