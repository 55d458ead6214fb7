#!/usr/bin/env bash
# Measures what kframe.Fields and kapi.Server add to a build: the CPU time to compile the
# package that uses them (the median of five), and the size of the program.
# Prints the last table of docs/performance.md.
set -euo pipefail
export LC_ALL=C
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

mkdir app
cp "$root/go.sum" .
cat >go.mod <<EOF
module example.com/costs

go 1.24.0

require github.com/kgen-go/kgen v0.0.0

replace github.com/kgen-go/kgen => "$root"
EOF
echo 'package main; import _ "example.com/costs/app"; func main() {}' >main.go

# selections N prints a package that selects fields into N struct types. Their tags differ,
# because types with the same underlying type would share their code.
selections() {
	cat <<-EOF
		package app
		import "github.com/kgen-go/kgen/gen/kafka"
		import "github.com/kgen-go/kgen/kframe"
	EOF
	for i in $(seq "$1"); do
		cat <<-EOF
			func init() {
				type broker struct { Host string; Port int32 \`number:"$i"\` }
				brokers := kframe.Must(kframe.Fields[broker](&kafka.MetadataResponse{}, "Brokers"))
				brokers.Replace(nil, kframe.Frame{}, func(b *broker) { b.Port++ })
			}
		EOF
	done
}

client() {
	cat <<-EOF
		package app
		import "context"
		import "github.com/kgen-go/kgen/gen/kafka"
		import "github.com/kgen-go/kgen/kapi"
		func init() {
			cluster, _ := kapi.Connect(context.Background(), "localhost:9092", "app")
			kapi.Ask(context.Background(), cluster, kafka.NewMetadataRequest())
		}
	EOF
}

client_and_server() {
	client
	echo 'func init() { new(kapi.Server).Start("localhost:0") }'
}

# row NAME COMMAND... builds the package that the command prints. It does not run the program.
row() {
	local times=()
	"${@:2}" >app/app.go
	go build -mod=mod -o program .

	for i in 1 2 3 4 5; do
		echo "package app; const Run$i = $RANDOM" >app/run.go # defeats the build cache
		times+=("$( { TIMEFORMAT='%U %S'; time go build ./app; } 2>&1 | awk '{print $1 + $2}')")
	done

	printf '| %s | %.1f s | %.1f MB |\n' "$1" \
		"$(printf '%s\n' "${times[@]}" | sort -n | sed -n 3p)" "$(wc -c <program | awk '{print $1 / 1e6}')"
}

echo '| your package has | compile | program |'
echo '|---|--:|--:|'
row "\`kframe.Fields\` with one struct type" selections 1
row "\`kframe.Fields\` with ten struct types" selections 10
row "a \`kapi\` client that sends Metadata" client
row "that client and a \`kapi.Server\`" client_and_server
