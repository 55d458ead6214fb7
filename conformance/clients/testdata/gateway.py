"""Does what GatewayTool.java does, with librdkafka: gateway.py ADDRESS TOPIC BUSY_TOPIC."""

import itertools
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

TIMEOUT_S = 120
PARTITIONS = (0, 1)
COMMITTED_RECORDS = 4

Config = dict[str, str | int | bool]


def write(producer: Producer, topic: str, name: str) -> None:
    for partition in PARTITIONS:
        producer.produce(topic, f"{name}-{partition}", partition=partition)
    if producer.flush(TIMEOUT_S) > 0:
        sys.exit(f"{name} was not sent")


def produce(config: Config, topic: str) -> None:
    write(Producer(config | {"acks": 0}), topic, "acks0")

    producer = Producer(config | {"transactional.id": topic})
    producer.init_transactions(TIMEOUT_S)
    producer.begin_transaction()
    write(producer, topic, "aborted")
    producer.abort_transaction(TIMEOUT_S)
    producer.begin_transaction()
    write(producer, topic, "committed")
    producer.commit_transaction(TIMEOUT_S)


def consume(config: Config, topic: str) -> list[str]:
    consumer = Consumer(config | {"group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    values = sorted(m.value().decode() for m in consumer.consume(COMMITTED_RECORDS, TIMEOUT_S))
    consumer.commit(asynchronous=False)
    offsets = consumer.committed([TopicPartition(topic, p) for p in PARTITIONS], TIMEOUT_S)
    if any(p.offset <= 0 for p in offsets):
        sys.exit(f"the group has committed {offsets}")
    consumer.close()
    return values


def produce_until_end_of_input(config: Config, topic: str) -> None:
    reader = threading.Thread(target=sys.stdin.read)
    reader.start()
    config = config | {"enable.idempotence": True, "linger.ms": 0}
    producer = Producer(config)
    for i in itertools.count():
        if not reader.is_alive():
            return
        try:
            producer.produce(topic, f"librdkafka-{i}")
            producer.poll(0.005)
        except (KafkaException, SystemError):  # it can give up if its first batch has failed
            producer = Producer(config)


def main(address: str, topic: str, busy_topic: str) -> None:
    config: Config = {
        "bootstrap.servers": address,
        "client.id": "librdkafka",
        "log_level": 0,
        "reconnect.backoff.ms": 10,
        "reconnect.backoff.max.ms": 50,
    }
    produce(config, topic)
    print(*consume(config, topic), flush=True)
    produce_until_end_of_input(config, busy_topic)


if __name__ == "__main__":
    main(*sys.argv[1:])
