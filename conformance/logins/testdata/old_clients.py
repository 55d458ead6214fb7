"""Does what login.py does, with a client that sends SaslHandshake 0: old_clients.py CLIENT ADDRESS TOPIC LOGIN...

Bare tokens carry no error code, so any failure to connect counts as a rejection.
"""

import asyncio
import base64
import json
import socket
import sys

import aiokafka
import aiokafka.abc
import aiokafka.errors
import six

# The copy of six in kafka-python 2.0.2 does not load on Python 3.12 and later.
sys.modules["kafka.vendor.six.moves"] = six.moves
import kafka

TIMEOUT_S = 120

type Config = dict[str, object]


def unsigned_token(user: str) -> str:
    parts = [json.dumps(part).encode() for part in ({"alg": "none"}, {"sub": user})]
    return "".join(base64.urlsafe_b64encode(part).decode().rstrip("=") + "." for part in parts)


class Token:
    def __init__(self, user: str) -> None:
        self.user = user

    def token(self) -> str:
        return unsigned_token(self.user)


class AsyncToken(aiokafka.abc.AbstractTokenProvider):
    def __init__(self, user: str) -> None:
        self.user = user

    async def token(self) -> str:
        return unsigned_token(self.user)


def with_kafka_python(config: Config, topic: str, user: str) -> str:
    # The producer would retry a failed login until its timeout, so one connection tries it first.
    config = config | {"sasl_oauth_token_provider": Token(user)}
    host, port = str(config["bootstrap_servers"]).split(":")
    conn = kafka.BrokerConnection(host, int(port), socket.AF_INET, api_version=(1, 0), **config)
    if not conn.connect_blocking(TIMEOUT_S):
        return "rejected"
    conn.close()

    producer = kafka.KafkaProducer(api_version_auto_timeout_ms=TIMEOUT_S * 1000, **config)
    producer.send(topic, b"a pear").get(TIMEOUT_S)
    producer.close()
    return "accepted"


async def with_aiokafka(config: Config, topic: str, user: str) -> str:
    producer = aiokafka.AIOKafkaProducer(sasl_oauth_token_provider=AsyncToken(user), **config)
    try:
        await producer.start()
        await producer.send_and_wait(topic, b"a pear")
    except aiokafka.errors.KafkaConnectionError:
        return "rejected"
    finally:
        await producer.stop()
    return "accepted"


def main(client: str, address: str, topic: str, *logins: str) -> None:
    for login in logins:
        client_id, mechanism, user, password = login.split(",")
        config: Config = {
            "bootstrap_servers": address,
            "client_id": client_id,
            "security_protocol": "SASL_PLAINTEXT",
            "sasl_mechanism": mechanism,
            "sasl_plain_username": user,
            "sasl_plain_password": password,
        }
        if client == "aiokafka":
            print(client_id, asyncio.run(with_aiokafka(config, topic, user)))
        else:
            print(client_id, with_kafka_python(config, topic, user))


if __name__ == "__main__":
    main(*sys.argv[1:])
