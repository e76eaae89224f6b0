"""Writes, reads and commits, and prints what it did: counts.py ADDRESS NAME.

The numbers are the records in each of two partitions, the records that it read, and its commits.
"""

import sys
from typing import Any

from confluent_kafka import Consumer, Producer

ADDRESS, NAME = sys.argv[1:]
written = [0, 0]


def stored(error: Any, record: Any) -> None:
    if error is None:
        written[record.partition()] += 1


common: dict[str, Any] = {"bootstrap.servers": ADDRESS, "client.id": NAME}
producer = Producer(common)
for number in range(30):
    producer.produce(NAME, "tea", f"key{number % 5}", on_delivery=stored)
    producer.flush()

own = {"group.id": NAME, "auto.offset.reset": "earliest", "enable.auto.commit": False, "session.timeout.ms": 41000}
consumer = Consumer({**common, **own})
consumer.subscribe([NAME])
read = commits = 0
while read < sum(written):
    got = consumer.poll(0.2)
    if got is not None and not got.error():
        read += 1
        if read % 10 == 0:
            # A commit of all partitions shows the broker which records the program has taken.
            consumer.commit(asynchronous=False)
            commits += 1
consumer.close()
print(*written, read, commits)
