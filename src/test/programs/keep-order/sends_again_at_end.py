"""Wrong: a course that times out is sent again behind the later ones."""

import os
import sys

from confluent_kafka import KafkaError, Message, Producer

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def main() -> None:
    producer = Producer(
        {"bootstrap.servers": BROKERS, "enable.idempotence": True, "message.timeout.ms": 6000}
    )
    failed: list[Message] = []

    def report(error: KafkaError | None, course: Message) -> None:
        if error:
            failed.append(course)

    for line in sys.stdin:
        producer.produce("orders", key=line.split(":")[0], value=line.strip(), on_delivery=report)
    producer.flush()
    while failed:
        course = failed.pop(0)
        producer.produce("orders", key=course.key(), value=course.value(), on_delivery=report)
        producer.flush()


main()
