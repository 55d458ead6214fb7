"""Runs a mock cluster of three brokers until standard input ends: mock.py TOPIC.

It prints the address of one broker.
"""

import sys

import confluent_kafka

TIMEOUT_S = 120


def main(topic: str) -> None:
    owner = confluent_kafka.Producer({"test.mock.num.brokers": 3})
    broker = owner.list_topics(topic, TIMEOUT_S).brokers[1]  # also creates the topic
    print(f"{broker.host}:{broker.port}", flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main(sys.argv[1])
