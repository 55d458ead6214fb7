#!/bin/sh
# Demonstrates kgen on one message: generates its Go code, encodes a value, and
# explains the bytes. make runs this script after building bin/kgen.
set -eu
cd "$(dirname "$0")/.."
out=$(mktemp -d)
trap 'rm -r "$out"' EXIT

bin/kgen -only Heartbeat -package wire -out "$out"
echo '
kgen reads the schemas of the Kafka protocol, here schemas/kafka/HeartbeatRequest.json,
and writes Go:
'
# The fields without their comments, and the two methods that every message has.
awk '/^type HeartbeatRequest struct/, /^}/' "$out/heartbeat_request.go" |
	grep -vE '^[[:space:]]*(//|$)' | sed 's| *//.*||'
grep -hE '^func \(m \*HeartbeatRequest\) (Encode|Decode)\(' "$out/heartbeat_request.go" | sed 's/ {.*//'

value='{"groupId": "orders", "generationId": 7, "memberId": "me", "groupInstanceId": null}'
echo '
A message in bytes, and what each byte means:
'
echo "\$ echo '$value' |"
echo '    bin/kgen encode -message HeartbeatRequest -version 4'
bytes=$(echo "$value" | bin/kgen encode -message HeartbeatRequest -version 4)
echo "$bytes"
echo
echo "\$ echo $bytes | bin/kgen decode -message HeartbeatRequest -version 4"
echo "$bytes" | bin/kgen decode -message HeartbeatRequest -version 4
echo '
Next: make test                              run the tests
      bin/kgen init DIR -only Fetch,Metadata generate a package in your own module'
