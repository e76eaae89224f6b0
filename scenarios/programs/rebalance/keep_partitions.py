"""Start it twice: the first one gives up only the partitions that move.

It needs the package confluent-kafka: pip install confluent-kafka
Ctrl+C stops it.
"""

from confluent_kafka import Consumer, TopicPartition

BROKERS = "localhost:9092"


def numbers(partitions: list[TopicPartition]) -> list[int]:
    return sorted(each.partition for each in partitions)


def got(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    print("got partitions", numbers(partitions))


def gave_up(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    print("gave up partitions", numbers(partitions))


# show
consumer = Consumer({
    "bootstrap.servers": BROKERS,
    "group.id": "my-kitchen",
    # The default is eager: all members give up all partitions.
    "partition.assignment.strategy": "cooperative-sticky",  # stage: gave-up: cooperative
})
# Start the program twice. The two functions print what moves.
consumer.subscribe(["orders"], on_assign=got, on_revoke=gave_up)  # stage: readers: Dan
# hide
try:
    # show
    while True:
        record = consumer.poll(1.0)
        if record is not None and not record.error():
            print(record.offset(), record.value().decode())
        # hide
        elif record is not None:
            print(record.error())
except KeyboardInterrupt:
    print("Stopped.")
finally:
    consumer.close()
