"""Finishes each record before the next poll, and commits by hand.

It needs the package confluent-kafka: pip install confluent-kafka
Ctrl+C stops it.
"""

from confluent_kafka import Consumer, KafkaException

BROKERS = "localhost:9092"


def bake(order: bytes) -> None:
    print("baked", order.decode())


consumer = Consumer({
    "bootstrap.servers": BROKERS,
    "group.id": "my-bakery",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
})
consumer.subscribe(["cakes"])
try:
    # show
    while True:
        record = consumer.poll(1.0)  # stage: baker
        if record is None:
            continue
        if record.error():
            print(record.error())
            continue
        bake(record.value())  # stage: cakes-0
        try:
            consumer.commit(record, asynchronous=False)  # stage: committed: bakery
        except KafkaException as error:
            # The group may read this record again.
            print("Not committed:", error)
    # hide
except KeyboardInterrupt:
    print("Stopped.")
finally:
    consumer.close()
