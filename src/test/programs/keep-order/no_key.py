"""Wrong: the records have no key."""

import os
import sys

from kafka import KafkaProducer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = KafkaProducer(bootstrap_servers=BROKERS, retries=10)
    for line in sys.stdin:
        producer.send("orders", value=line.strip().encode())
    producer.flush()


main()
