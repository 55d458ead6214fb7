"""Does with librdkafka what LoginTool.java does, but sends only one record: login.py ADDRESS TOPIC LOGIN..."""

import sys

from confluent_kafka import KafkaError, Producer


def produce(address: str, topic: str, client_id: str, mechanism: str, user: str, password: str) -> str:
    outcomes: list[str] = []

    def failed(error: KafkaError) -> None:
        if error.code() == KafkaError._AUTHENTICATION:
            outcomes.append("rejected")

    config = {
        "bootstrap.servers": address,
        "client.id": client_id,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": mechanism,
        "error_cb": failed,
    }
    if mechanism == "OAUTHBEARER":
        config |= {"enable.sasl.oauthbearer.unsecure.jwt": True, "sasl.oauthbearer.config": f"principal={user}"}
    else:
        config |= {"sasl.username": user, "sasl.password": password}

    producer = Producer(config)
    producer.produce(topic, b"a pear", on_delivery=lambda error, _: outcomes.append(str(error or "accepted")))
    while not outcomes:
        producer.poll(0.05)
    producer.purge()
    return outcomes[0]


def main(address: str, topic: str, *logins: str) -> None:
    for login in logins:
        fields = login.split(",")
        print(fields[0], produce(address, topic, *fields))


if __name__ == "__main__":
    main(*sys.argv[1:])
