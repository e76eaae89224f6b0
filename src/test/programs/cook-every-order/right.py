"""Right: the automatic commit runs in the loop, which waits for each meal."""

import os

from kafka import KafkaConsumer, KafkaProducer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = KafkaConsumer(
        "orders", bootstrap_servers=BROKERS, group_id="kitchen"
    )
    producer = KafkaProducer(bootstrap_servers=BROKERS, acks="all", retries=10)
    for order in consumer:
        producer.send("meals", key=order.key, value=order.value).get()


main()
