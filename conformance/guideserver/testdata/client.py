"""Produces to and consumes from an empty topic, the only one: client.py ADDRESS TOPIC."""

import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Message, Producer, TopicPartition

TIMEOUT_S = 120
VALUES = [b"apple", b"pear", b"plum" * 100]


def expect(what: str, got: object, want: object) -> None:
    if got != want:
        sys.exit(f"{what}: got {got!r}, want {want!r}")


def error_code(message: Message) -> int:
    error = message.error()
    return error.code() if error else KafkaError.NO_ERROR


def produce(address: str, client_id: str, topic: str, values: list[bytes]) -> list[Message]:
    producer = Producer({"bootstrap.servers": address, "client.id": client_id, "compression.type": "zstd"})
    expect("topics", list(producer.list_topics(timeout=TIMEOUT_S).topics), [topic])
    reports: list[Message] = []
    for value in values:
        producer.produce(topic, value, on_delivery=lambda _, message: reports.append(message))
    expect("undelivered messages", producer.flush(TIMEOUT_S), 0)
    return reports


def main(address: str, topic: str) -> None:
    consumer = Consumer(
        {
            "bootstrap.servers": address,
            "group.id": "unused",
            "enable.auto.commit": False,
            "enable.partition.eof": True,
            "auto.offset.reset": "error",
        }
    )
    consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
    expect("the empty partition", error_code(consumer.poll(TIMEOUT_S)), KafkaError._PARTITION_EOF)
    expect("offsets", [report.offset() for report in produce(address, "librdkafka", topic, VALUES)], [0, 1, 2])
    consumed: list[bytes] = []
    while len(consumed) < len(VALUES):
        message = consumer.poll(TIMEOUT_S)
        if error_code(message) != KafkaError._PARTITION_EOF:
            consumed.append(message.value())
    expect("consumed values", consumed, VALUES)

    consumer.assign([TopicPartition(topic, 0, 99)])
    error = consumer.poll(TIMEOUT_S).error()
    expect(f"fetching beyond the end fails with {error}", "Offset out of range" in error.str(), True)
    consumer.close()
    (report,) = produce(address, "guest", topic, [b"x"])
    expect("producing as guest", error_code(report), KafkaError.TOPIC_AUTHORIZATION_FAILED)


if __name__ == "__main__":
    main(*sys.argv[1:])
