"""Lists topics, produces and consumes: client.py ADDRESS TOPIC.

The topic must be empty, and the only one.
"""

import sys

import confluent_kafka
from confluent_kafka.admin import AdminClient, OffsetSpec

TIMEOUT_S = 120
TIMESTAMPS = {"none": 1000, "gzip": 5000, "snappy": 2000, "lz4": 3000, "zstd": 4000}


def expect(what: str, got: object, want: object) -> None:
    if got != want:
        sys.exit(f"{what}: got {got!r}, want {want!r}")


def value(codec: str) -> bytes:
    return codec.encode() * 100


def produce(config: dict[str, str], topic: str, codec: str) -> None:
    producer = confluent_kafka.Producer({"compression.type": codec, "enable.idempotence": True, **config})
    producer.list_topics(topic, TIMEOUT_S)  # otherwise the first message waits for a second
    producer.produce(topic, value(codec), timestamp=TIMESTAMPS[codec])
    expect("undelivered messages", producer.flush(TIMEOUT_S), 0)


def consume(config: dict[str, str], topic: str, codecs: list[str]) -> None:
    """Continues at the committed offset of the group."""
    consumer = confluent_kafka.Consumer(
        {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False, **config}
    )
    consumer.subscribe([topic])
    for codec in codecs:
        expect("consumed value", consumer.poll(TIMEOUT_S).value(), value(codec))
    consumer.commit(asynchronous=False)
    consumer.close()


def main(address: str, topic: str) -> None:
    config = {"bootstrap.servers": address}
    admin = AdminClient(config)
    expect("topics", list(admin.list_topics(timeout=TIMEOUT_S).topics), [topic])
    codecs = list(TIMESTAMPS)
    for codec in codecs:
        produce(config, topic, codec)
    consume(config, topic, codecs[:2])
    consume(config, topic, codecs[2:])
    (offsets,) = admin.list_offsets({confluent_kafka.TopicPartition(topic, 0): OffsetSpec.max_timestamp()}).values()
    latest = offsets.result(TIMEOUT_S)
    expect("offset and largest timestamp", (latest.offset, latest.timestamp), (1, 5000))


if __name__ == "__main__":
    main(*sys.argv[1:])
