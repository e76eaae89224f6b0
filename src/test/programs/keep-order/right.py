"""Right: the name is the key, and only one request is in flight."""

import os
import sys

from kafka import KafkaProducer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = KafkaProducer(
        bootstrap_servers=BROKERS, retries=10, max_in_flight_requests_per_connection=1
    )
    for line in sys.stdin:
        producer.send("orders", key=line.split(":")[0].encode(), value=line.strip().encode())
    producer.flush()


main()
