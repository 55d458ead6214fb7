"""Does what TenantTool.java does, with librdkafka, which cannot list transactions: tenant.py ADDRESS USER PASSWORD."""

import itertools
import os
import sys
import threading
import traceback
from collections.abc import Callable
from concurrent.futures import Future

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

TOPIC = "orders"
PARTITIONS = (0, 1)
TIMEOUT_S = 180

Config = dict[str, str | int | bool]


def report(kind: str, value: str) -> None:
    os.write(sys.stdout.fileno(), f"{kind} {value}\n".encode())  # in one piece, because threads share the output


def fail(args: threading.ExceptHookArgs) -> None:
    traceback.print_exception(args.exc_value)
    os._exit(1)


def retry(step: Callable[[], object]) -> None:
    """Repeats a step of a transaction for as long as librdkafka asks for that."""
    while True:
        try:
            step()
            return
        except KafkaException as e:
            if not e.args[0].retriable():
                raise


def produce(config: Config, user: str, written: Future[set[str]]) -> None:
    end_of_input = threading.Thread(target=sys.stdin.read)
    end_of_input.start()
    consumer = Consumer(config | {"group.id": "marks"})
    marks = consumer.consumer_group_metadata()
    consumer.close()

    committed: set[str] = set()
    own: Config = {"transactional.id": "writer", "metadata.recovery.strategy": "none", "transaction.timeout.ms": TIMEOUT_S * 1000}
    producer = Producer(config | own)
    retry(producer.init_transactions)
    for i in itertools.takewhile(lambda _: end_of_input.is_alive(), itertools.count()):
        producer.begin_transaction()
        values = [f"{user}-{i}-{partition}" for partition in PARTITIONS]
        for partition in PARTITIONS:
            producer.produce(TOPIC, values[partition], partition=partition)
        producer.flush()
        if i % 3 == 2:
            retry(producer.abort_transaction)
            continue

        retry(lambda: producer.send_offsets_to_transaction([TopicPartition(TOPIC, 0, i)], marks))
        retry(producer.commit_transaction)
        committed.update(values)
        for value in values:
            report("acknowledged", value)
    written.set_result(committed)


def consume(config: Config, protocol: str, written: Future[set[str]]) -> None:
    read: set[str] = set()
    consumer = Consumer(config | {"group.id": protocol, "group.protocol": protocol, "auto.offset.reset": "earliest"})
    consumer.subscribe([TOPIC])
    while not written.done() or not read >= written.result():
        message = consumer.poll(0.2)
        if message is None:
            continue
        if message.error():
            print(protocol, message.error(), file=sys.stderr)
            continue
        read.add(message.value().decode())
        report(protocol, message.value().decode())
    consumer.close()  # which commits


def list_names(config: Config) -> None:
    admin = AdminClient(config)
    for topic in admin.list_topics(timeout=TIMEOUT_S).topics:
        report("topic", topic)
    for group in admin.list_consumer_groups(request_timeout=TIMEOUT_S).result().valid:
        report("group", group.group_id)


def main(address: str, user: str, password: str) -> None:
    config: Config = {
        "bootstrap.servers": address,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "PLAIN",
        "sasl.username": user,
        "sasl.password": password,
        "reconnect.backoff.max.ms": 1000,
        "log_level": 2,
    }
    threading.excepthook = fail
    written: Future[set[str]] = Future()
    threads = [threading.Thread(target=produce, args=(config, user, written))]
    threads += [threading.Thread(target=consume, args=(config, protocol, written)) for protocol in ("classic", "consumer")]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    list_names(config)


if __name__ == "__main__":
    main(*sys.argv[1:])
