"""Wrong: it retries with several requests in flight, and without idempotence."""

import os
import sys

from confluent_kafka import Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer({"bootstrap.servers": BROKERS})
    for line in sys.stdin:
        producer.produce("orders", key=line.split(":")[0].encode(), value=line.strip().encode())
    producer.flush()


main()
