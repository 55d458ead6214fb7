"""Does with librdkafka what PacedTool.java does, and takes the same arguments."""

import functools
import sys
import time

from confluent_kafka import KafkaError, Message, Producer

TIMEOUT_S = 120


def report(address: str, error: KafkaError | None, message: Message) -> None:
    print(address, message.key().decode(), error or message.offset())


def connect(address: str, topic: str, timeout_ms: int, user: str, password: str) -> Producer:
    login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": user, "sasl.password": password}
    producer = Producer(
        {
            "bootstrap.servers": address,
            "enable.idempotence": True,
            "on_delivery": functools.partial(report, address),
            "message.timeout.ms": TIMEOUT_S * 1000,
            "socket.timeout.ms": timeout_ms,
            **(login if user else {}),
            # Long pauses after a failure would gather the records into few batches.
            "retry.backoff.ms": 10,
            "retry.backoff.max.ms": 10,
            "reconnect.backoff.ms": 10,
            "reconnect.backoff.max.ms": 10,
        }
    )
    producer.list_topics(topic, TIMEOUT_S)
    return producer


def main(args: list[str]) -> None:
    topic, user, password, addresses = args[0], args[6], args[7], args[8:]
    partitions, records, size, pause_ms, timeout_ms = map(int, args[1:6])
    producers = [connect(address, topic, timeout_ms, user, password) for address in addresses]

    for key in range(records):
        for producer in producers:
            producer.produce(topic, bytes(size), str(key), partition=key % partitions)
            producer.poll(0)
        time.sleep(pause_ms / 1000)

    for producer in producers:
        producer.flush()


if __name__ == "__main__":
    main(sys.argv[1:])
