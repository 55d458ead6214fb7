#!/usr/bin/env bash
# Prints the table of "Compile time and program size" in docs/reference/performance.md. Each row has the CPU
# time to compile one package, as the median of BUILDS builds (default 5), and the size of a program that uses it.
set -euo pipefail
export LC_ALL=C GOGC=100
builds=${BUILDS:-5}
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

kmsg=github.com/twmb/franz-go/pkg/kmsg
ten=$(grep -o 'ApiVersions,Metadata,[^`]*,OffsetFetch' "$root/docs/reference/performance.md")

go build -C "$root" -buildvcs=false -o "$work/kgen" ./cmd/kgen
cat "$root/go.sum" "$root/interop/go.sum" >go.sum
cat >go.mod <<EOF
module example.com/builds

go $(go list -C "$root" -m -f '{{.GoVersion}}')

require github.com/kgen-go/kgen v0.0.0

require $(go list -C "$root/interop" -m "$kmsg")

replace github.com/kgen-go/kgen => "$root"
EOF

# kgen_program FLAGS... generates the package wire, and prints a program that uses all its APIs.
# Both programs use fmt, as most do, because kgen's runtime would link it anyway.
kgen_program() {
	rm -rf wire
	./kgen -out wire "$@" >&2
	cat <<-EOF
		package main
		import "fmt"
		import "example.com/builds/wire"
		import "github.com/kgen-go/kgen/kwire"
		func use(m kwire.Message, err error) {
			if err == nil {
				b, err := m.Encode(nil, 0)
				fmt.Println(b, err, m.Decode(b, 0))
			}
		}
		func main() {
			for key := range wire.Key(100) { use(wire.NewRequest(key)); use(wire.NewResponse(key)) }
		}
	EOF
}

# kmsg_program STATEMENTS prints a program that passes messages to the function use.
kmsg_program() {
	cat <<-EOF
		package main
		import "fmt"
		import "$kmsg"
		func use(m interface { AppendTo([]byte) []byte; ReadFrom([]byte) error }) {
			if m != nil {
				b := m.AppendTo(nil)
				fmt.Println(b, m.ReadFrom(b))
			}
		}
		func main() { $1 }
	EOF
}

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

# compile_time PACKAGE prints seconds. The flag -D has no effect, except that it defeats the build cache.
compile_time() {
	for _ in $(seq "$builds"); do
		{ TIMEFORMAT='%U %S'; time go build -gcflags="-D=$RANDOM$RANDOM" "$1"; } 2>&1 | awk '{print $1 + $2}'
	done | sort -n | sed -n "$(((builds + 1) / 2))p"
}

# program_size FLAGS... prints megabytes. It does not run the program.
program_size() {
	go build -mod=mod -o program "$@" . && wc -c <program | awk '{print $1 / 1e6}'
}

# row NAME PACKAGE [FLAGS LINES] measures main.go and then the package, so that its time includes no dependency.
row() {
	local plain stripped
	plain=$(program_size)
	stripped=$(program_size -ldflags='-s -w')

	# Both rows of kmsg have the same package, and so share one time.
	if [ "$2" != "$kmsg" ] || [ "$timed" != "$kmsg" ]; then
		timed=$2
		seconds=$(compile_time "$2")
	fi
	printf '| %s | %s | %s | %.1f s | %.1f MB | %.1f MB |\n' "$1" "${3:-}" "${4:-}" "$seconds" "$plain" "$stripped"
}

# generated_row NAME FLAGS...
generated_row() {
	local flags=${*:2} lines
	kgen_program "${@:2}" >main.go
	lines=$(cat wire/*.go | wc -l | awk '{n = int($1 / 100 + 0.5); printf "%d,%d00", n / 10, n % 10}')
	row "$1" ./wire "${flags:+\`${flags//$ten/...}\`}" "$lines"
}

# app_row NAME COMMAND... measures the package that the command prints.
app_row() {
	mkdir -p app
	"${@:2}" >app/app.go
	echo 'package main; import _ "example.com/builds/app"; func main() {}' >main.go
	row "$1" ./app
}

echo '| package | flags | lines | compile | program | stripped |'
echo '|---|---|--:|--:|--:|--:|'

generated_row "whole protocol"
generated_row "since Kafka 2.8" -since 2.8
generated_row "ten APIs" -only "$ten"
generated_row "ten APIs, client" -only "$ten" -side client

kmsg_program 'for key := range int16(100) { use(kmsg.RequestForKey(key)); use(kmsg.ResponseForKey(key)) }' >main.go
row "kmsg, all APIs" "$kmsg"
kmsg_program "$(tr , '\n' <<<"$ten" | sed 's/.*/use(kmsg.NewPtr&Request()); use(kmsg.NewPtr&Response())/')" >main.go
row "kmsg, ten APIs" "$kmsg"

app_row "\`kframe.Fields\` with ten struct types" selections 10
app_row "a \`kapi\` client that sends Metadata" client
app_row "that client and a \`kapi.Server\`" client_and_server
