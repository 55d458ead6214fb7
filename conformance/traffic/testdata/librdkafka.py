"""Runs a producer and a group consumer with default settings: librdkafka.py ADDRESS GROUP TOPIC...

It produces a record for each input line, "TOPIC KEY VALUE", and prints each value that it consumes.
An empty key is null. The program stops at the end of the input.
"""

import sys
import threading

from confluent_kafka import Consumer, Producer


def produce(address: str) -> None:
    producer = Producer({"bootstrap.servers": address})
    for line in sys.stdin:
        topic, key, value = line.rstrip("\n").split(" ")
        producer.produce(topic, value, key or None)
        producer.poll(0)
    producer.flush()


def main(address: str, group: str, *topics: str) -> None:
    consumer = Consumer({"bootstrap.servers": address, "group.id": group})
    consumer.subscribe(list(topics))
    producing = threading.Thread(target=produce, args=[address], daemon=True)
    producing.start()

    while producing.is_alive():
        message = consumer.poll(0.1)
        if message is None:
            continue
        if message.error():
            sys.exit(str(message.error()))
        print(message.value().decode(), flush=True)
    consumer.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
