"""Wrong: it commits before it cooks."""

import os

from kafka import KafkaConsumer, KafkaProducer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = KafkaConsumer(
        "orders", bootstrap_servers=BROKERS, group_id="kitchen", enable_auto_commit=False
    )
    producer = KafkaProducer(bootstrap_servers=BROKERS, acks="all", retries=10)
    for order in consumer:
        consumer.commit()
        producer.send("meals", key=order.key, value=order.value).get()


main()
