"""Small programs with one mistake each: mistakes.py ADDRESS NAME wrong|right.

With "right" the mistake is corrected. A program prints DONE after its work. Its consumers then go
on until standard input ends.
"""

import os
import sys
import threading
import time
from typing import Any

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from kafka import KafkaConsumer, KafkaProducer

ADDRESS, PROGRAM, VARIANT = sys.argv[1:]
WRONG = VARIANT == "wrong"
# Its topic, its group and its clients have this name, or begin with it.
NAME = f"{PROGRAM}-{VARIANT}"
running: list[Any] = []


def config(client: str) -> dict[str, Any]:
    return {"bootstrap.servers": ADDRESS, "client.id": f"{NAME}-{client}"}


def create(partitions: int = 1, settings: dict[str, str] | None = None) -> None:
    admin = AdminClient(config("admin"))
    admin.create_topics([NewTopic(NAME, partitions, 1, config=settings or {})])[NAME].result()


def send(count: int, keys: int = 20) -> None:
    producer = Producer(config("shop"))
    for number in range(count):
        producer.produce(NAME, "pizza", f"key{number % keys}")
    producer.flush()


def consumer(client: str = "cook", topic: str = NAME, **more: Any) -> Any:
    settings = {name.replace("_", "."): value for name, value in more.items()}
    made = Consumer({**config(client), "group.id": NAME, "auto.offset.reset": "earliest", **settings})
    if topic:
        made.subscribe([topic])
    running.append(made)
    return made


def read(cook: Any, count: int) -> Any:
    while count > 0:
        record = cook.poll(0.2)
        if record is not None and not record.error():
            count -= 1
    return record


def close(cook: Any) -> None:
    running.remove(cook)
    cook.close()


def latest() -> None:
    create()
    send(10)
    consumer(auto_offset_reset="latest" if WRONG else "earliest")


def regroup() -> None:
    create()
    send(3)
    first = consumer()
    read(first, 3)
    close(first)
    send(7)
    time.sleep(2)
    consumer(group_id=NAME + "-new" if WRONG else NAME, auto_offset_reset="latest")


def rerun() -> None:
    create()
    send(3)
    first = consumer("first")
    read(first, 3)
    close(first)
    consumer(group_id=NAME if WRONG else NAME + "-new")


def crowd() -> None:
    create(1 if WRONG else 2)
    consumer("ann")
    consumer("ben")


def typo() -> None:
    create()
    send(3)
    consumer(topic=NAME + "s" if WRONG else NAME)


def absent() -> None:
    if not WRONG:
        create()
    consumer()


def vanish() -> None:
    create()
    send(3)
    cook = consumer(session_timeout_ms=45_000)
    read(cook, 3)
    if not WRONG:
        close(cook)
    end()


def nocommit() -> None:
    create()
    send(3)
    cook = KafkaConsumer(NAME, bootstrap_servers=ADDRESS, client_id=NAME + "-cook", group_id=NAME,
                         auto_offset_reset="earliest", enable_auto_commit=False, api_version=(2, 5, 0))
    for _ in range(3):
        next(cook)
    cook.poll(1000)
    if not WRONG:
        cook.commit()
    cook.close()


def minusone() -> None:
    create()
    send(5)
    cook = consumer(enable_auto_commit=False)
    last = read(cook, 5).offset()
    cook.commit(offsets=[TopicPartition(NAME, 0, last if WRONG else last + 1)], asynchronous=False)


def beyond() -> None:
    create()
    send(10)
    consumer(topic="").commit(offsets=[TopicPartition(NAME, 0, 50 if WRONG else 10)], asynchronous=False)


def assign() -> None:
    create(2)
    send(8)
    for client in ("ann", "ben"):
        if WRONG:
            consumer(client, "").assign([TopicPartition(NAME, 0), TopicPartition(NAME, 1)])
        else:
            consumer(client)


def slow() -> None:
    create()
    producer = Producer(config("shop"))
    cook = consumer()
    for _ in range(90):
        for _ in range(3):
            producer.produce(NAME, "pizza")
        read(cook, 1 if WRONG else 3)
        time.sleep(0.5)


def paused() -> None:
    create()
    producer = Producer(config("shop"))
    cook = consumer(auto_commit_interval_ms=500)
    send(1)
    read(cook, 1)
    cook.pause(cook.assignment())
    for second in range(55):
        for _ in range(3):
            producer.produce(NAME, "pizza")
        cook.consume(100, 1)
        if second == 10 and not WRONG:
            cook.resume(cook.assignment())


def minimum() -> None:
    create(1, {"min.insync.replicas": "2" if WRONG else "1"})
    send(3)


def hot() -> None:
    create(3)
    send(60, 1 if WRONG else 20)


def noflush() -> None:
    create()
    producer = KafkaProducer(bootstrap_servers=ADDRESS, client_id=NAME + "-producer-1", linger_ms=60_000,
                             retries=10, api_version=(2, 5, 0))
    producer.send(NAME, b"pizza")
    if not WRONG:
        producer.flush()
    end()


def hashes() -> None:
    create(3)
    web = KafkaProducer(bootstrap_servers=ADDRESS, client_id=NAME + "-web", retries=10, api_version=(2, 5, 0))
    app = Producer({**config("app"), "partitioner": "consistent_random" if WRONG else "murmur2_random"})
    for key in (b"k1", b"k2", b"k3", b"k4"):
        web.send(NAME, b"web", key).get()
        app.produce(NAME, b"app", key)
        app.flush()


def compact() -> None:
    create(1, {"cleanup.policy": "compact"} | ({} if WRONG else {"segment.ms": "500"}))
    send(6, 1)
    time.sleep(1)
    send(1, 1)


def end() -> None:
    print("DONE", flush=True)
    os._exit(0)


def end_with_input() -> None:
    sys.stdin.read()
    os._exit(0)


threading.Thread(target=end_with_input, daemon=True).start()
globals()[PROGRAM]()
print("DONE", flush=True)
while running:
    for each in running:
        each.poll(0.2)
