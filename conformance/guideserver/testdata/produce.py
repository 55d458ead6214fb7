"""Writes to both partitions of examples/mock: produce.py ADDRESS TOPIC.

Partition 0 must be empty and store the records. Partition 1 must reject them.
"""

import sys

from confluent_kafka import KafkaError, Message, Producer

TIMEOUT_S = 120


def produce(address: str, topic: str, idempotent: bool) -> dict[int, int | str]:
    """Returns the offset or the name of the error for each partition."""
    results: dict[int, int | str] = {}

    def delivered(error: KafkaError | None, message: Message) -> None:
        results[message.partition()] = error.name() if error else message.offset()

    producer = Producer({"bootstrap.servers": address, "enable.idempotence": idempotent})
    producer.list_topics(topic, TIMEOUT_S)  # otherwise the first message waits for a second
    for partition in (0, 1):
        producer.produce(topic, b"a pear", partition=partition, on_delivery=delivered)
        producer.flush(TIMEOUT_S)
    return results


def main(address: str, topic: str) -> None:
    for offset, idempotent in enumerate((False, True)):
        got = produce(address, topic, idempotent)
        want = {0: offset, 1: "INVALID_RECORD"}
        if got != want:
            sys.exit(f"idempotent={idempotent}: got {got}, want {want}")


if __name__ == "__main__":
    main(*sys.argv[1:])
