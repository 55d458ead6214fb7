"""Produces to an empty topic and consumes from it: clients.py CLIENT ADDRESS TOPIC [GROUP].

Without a group, the consumer assigns itself the partition. It runs with the clients
of both requirements.txt and requirements-old.txt.
"""

import asyncio
import sys
from importlib.metadata import version

import aiokafka

IS_OLD = version("kafka-python") == "2.0.2"
if IS_OLD:
    import six

    # The copy of six in that release does not load on Python 3.12 and later.
    sys.modules["kafka.vendor.six.moves"] = six.moves
import kafka

TIMEOUT_S = 120
VALUES = [b"apple", b"pear", b"plum"]


def with_kafka_python(address: str, topic: str, group: str | None = None) -> list[bytes]:
    timeout_key = "api_version_auto_timeout_ms" if IS_OLD else "bootstrap_timeout_ms"
    config = {"bootstrap_servers": address, timeout_key: TIMEOUT_S * 1000}
    producer = kafka.KafkaProducer(**config)
    for value in VALUES:
        producer.send(topic, value).get(TIMEOUT_S)
    producer.close()
    consumer = kafka.KafkaConsumer(
        group_id=group, auto_offset_reset="earliest", consumer_timeout_ms=TIMEOUT_S * 1000, **config
    )
    if group:
        consumer.subscribe([topic])
    else:
        consumer.assign([kafka.TopicPartition(topic, 0)])
    values = [next(consumer).value for _ in VALUES]
    consumer.close()
    return values


async def with_aiokafka(address: str, topic: str, group: str | None = None) -> list[bytes]:
    async with aiokafka.AIOKafkaProducer(bootstrap_servers=address) as producer:
        for value in VALUES:
            await producer.send_and_wait(topic, value)
    consumer = aiokafka.AIOKafkaConsumer(bootstrap_servers=address, group_id=group, auto_offset_reset="earliest")
    if group:
        consumer.subscribe([topic])
    else:
        consumer.assign([aiokafka.TopicPartition(topic, 0)])
    async with consumer:
        return [(await consumer.getone()).value for _ in VALUES]


def main(client: str, *args: str) -> None:
    consumed = asyncio.run(with_aiokafka(*args)) if client == "aiokafka" else with_kafka_python(*args)
    if consumed != VALUES:
        sys.exit(f"consumed {consumed!r}, want {VALUES!r}")


if __name__ == "__main__":
    main(*sys.argv[1:])
