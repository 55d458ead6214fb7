"""Does with librdkafka what PacedTool.java does: paced.py TOPIC PARTITIONS RECORDS SIZE PAUSE_MS ADDRESS..."""

import functools
import sys
import time

from confluent_kafka import KafkaError, Message, Producer

TIMEOUT_S = 120


def report(address: str, error: KafkaError | None, message: Message) -> None:
    print(address, message.key().decode(), *([error] if error else []))


def connect(address: str, topic: str) -> Producer:
    producer = Producer(
        {
            "bootstrap.servers": address,
            "enable.idempotence": True,
            "on_delivery": functools.partial(report, address),
            "message.timeout.ms": TIMEOUT_S * 1000,
            # Long pauses after a failure would gather the records into few batches.
            "retry.backoff.ms": 10,
            "retry.backoff.max.ms": 10,
            "reconnect.backoff.ms": 10,
            "reconnect.backoff.max.ms": 10,
        }
    )
    producer.list_topics(topic, TIMEOUT_S)
    return producer


def main(topic: str, partitions: int, records: int, size: int, pause_ms: int, addresses: list[str]) -> None:
    producers = [connect(address, topic) for address in addresses]

    for key in range(records):
        for producer in producers:
            producer.produce(topic, bytes(size), str(key), partition=key % partitions)
            producer.poll(0)
        time.sleep(pause_ms / 1000)

    for producer in producers:
        producer.flush()


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), int(sys.argv[4]), int(sys.argv[5]), sys.argv[6:])
