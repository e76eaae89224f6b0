"""Wrong: a flush does not report that a meal was refused."""

import os

from kafka import KafkaConsumer, KafkaProducer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    consumer = KafkaConsumer(
        "orders", bootstrap_servers=BROKERS, group_id="kitchen", enable_auto_commit=False
    )
    producer = KafkaProducer(bootstrap_servers=BROKERS)
    for order in consumer:
        producer.send("meals", key=order.key, value=order.value)
        producer.flush()
        consumer.commit()


main()
