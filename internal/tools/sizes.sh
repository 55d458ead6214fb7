#!/usr/bin/env bash
# Measures packages with different flags: their lines, the CPU time to compile the
# package alone (the median of five), and the size of a program that links all of it.
# Prints the table of docs/generating.md.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
go build -C "$root" -o "$work/kgen" ./cmd/kgen
cat >go.mod <<EOF
module example.com/sizes

go 1.24.0

require github.com/kgen-go/kgen v0.0.0

replace github.com/kgen-go/kgen => "$root"
EOF
ten=$(grep -o 'ApiVersions,Metadata,[^`]*,OffsetFetch' "$root/docs/generating.md")

# size NAME FLAGS...
size() {
	local name=$1 times=() flags lines
	shift
	rm -rf wire
	./kgen -out wire "$@"
	lines=$(cat wire/*.go | wc -l | awk '{n = int($1 / 100 + 0.5); printf "%d,%d00", n / 10, n % 10}')
	cat >main.go <<-EOF
		package main

		import "example.com/sizes/wire"

		func main() {
			m := wire.NewMessage("FetchRequest")
			bytes, err := m.Encode(nil, 12)
			println(len(bytes), err, m.Decode(bytes, 12))
		}
	EOF
	go build -o program .
	for i in 1 2 3 4 5; do
		echo "package wire; const Run$i = $RANDOM" >wire/run.go
		times+=("$( { TIMEFORMAT='%U %S'; time go build ./wire; } 2>&1 | awk '{print $1 + $2}')")
	done
	flags=${*//$ten/...}
	printf '| %s | %s | %s | %s s | %s MB |\n' "$name" "${flags:+\`$flags\`}" "$lines" \
		"$(printf '%s\n' "${times[@]}" | sort -n | awk 'NR == 3 {printf "%.1f", $1}')" "$(stat -c %s program | awk '{printf "%.1f", $1 / 1e6}')"
}

echo '| package | flags | lines | compile | program |'
echo '|---|---|--:|--:|--:|'
size "whole protocol"
size "since Kafka 2.8" -since 2.8
size "ten APIs" -only "$ten"
size "ten APIs, since Kafka 2.8" -only "$ten" -since 2.8
size "ten APIs, client" -only "$ten" -side client
size "ten APIs, client, since Kafka 2.8" -only "$ten" -side client -since 2.8
size "one API" -only Fetch
