"""Produces a gzip batch and consumes it in a group: clients.py CLIENT ADDRESS TOPIC."""

import sys
from functools import partial

import confluent_kafka
import six

# The copy of six in kafka-python 2.0.2 does not load on Python 3.12 and later.
sys.modules["kafka.vendor.six.moves"] = six.moves
import kafka

VALUE = b"pear " * 2000
TIMEOUT_S = 120


def kafka_python(address: str, topic: str) -> bytes:
    """Authenticates with SaslHandshake v0 and a raw token."""
    config = {
        "bootstrap_servers": address,
        "security_protocol": "SASL_PLAINTEXT",
        "sasl_mechanism": "PLAIN",
        "sasl_plain_username": "alice",
        "sasl_plain_password": "secret",
        "api_version_auto_timeout_ms": TIMEOUT_S * 1000,
    }
    producer = kafka.KafkaProducer(compression_type="gzip", retries=100, **config)
    producer.send(topic, VALUE).get(TIMEOUT_S)
    producer.close()
    consumer = kafka.KafkaConsumer(
        topic, group_id=topic, auto_offset_reset="earliest", consumer_timeout_ms=TIMEOUT_S * 1000, **config
    )
    value = next(consumer).value
    consumer.commit()
    consumer.close()
    return value


def librdkafka(address: str, topic: str, protocol: str = "classic") -> bytes:
    """Produces in a transaction, and compresses only if Produce v0 is advertised."""
    config = {
        "bootstrap.servers": address,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "PLAIN",
        "sasl.username": "alice",
        "sasl.password": "secret",
    }
    producer = confluent_kafka.Producer({"compression.type": "gzip", "transactional.id": topic, **config})
    producer.init_transactions(TIMEOUT_S)
    producer.begin_transaction()
    producer.produce(topic, VALUE)
    producer.commit_transaction(TIMEOUT_S)
    consumer = confluent_kafka.Consumer(
        {"group.id": topic, "group.protocol": protocol, "auto.offset.reset": "earliest", **config}
    )
    consumer.subscribe([topic])
    value = consumer.poll(TIMEOUT_S).value()
    consumer.commit(asynchronous=False)
    consumer.close()
    return value


CLIENTS = {
    "kafka-python": kafka_python,
    "librdkafka": librdkafka,
    "librdkafka-kip848": partial(librdkafka, protocol="consumer"),
}

if __name__ == "__main__":
    consumed = CLIENTS[sys.argv[1]](*sys.argv[2:])
    if consumed != VALUE:
        sys.exit(f"consumed {consumed[:200]!r}")
