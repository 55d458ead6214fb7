#!/usr/bin/env bash
# Compares builds with kgen and with kmsg: the CPU time to compile the codec's package alone
# (the median of three), and the size of a program that encodes and decodes its messages.
# Prints the first table of "Compile time and program size" in docs/performance.md.
set -euo pipefail
export LC_ALL=C
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

kmsg=github.com/twmb/franz-go/pkg/kmsg
ten=$(grep -o 'ApiVersions,Metadata,[^`]*,OffsetFetch' "$root/docs/generating.md")

go build -C "$root" -o "$work/kgen" ./cmd/kgen
cp "$root/interop/go.sum" .
cat >go.mod <<EOF
module example.com/builds

go 1.26.0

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

# compile_time PACKAGE prints seconds. The flag -D has no effect, except that it defeats the build cache.
compile_time() {
	for _ in 1 2 3; do
		{ TIMEFORMAT='%U %S'; time go build -gcflags="-D=$RANDOM$RANDOM" "$1"; } 2>&1 | awk '{print $1 + $2}'
	done | sort -n | sed -n 2p
}

# program_size FLAGS... prints megabytes.
program_size() {
	go build -o program "$@" . && wc -c <program | awk '{print $1 / 1e6}'
}

# row NAME SECONDS measures main.go.
row() {
	local plain stripped
	plain=$(program_size)
	stripped=$(program_size -ldflags='-s -w')
	printf '| %s | %.1f s | %.1f MB | %.1f MB |\n' "$1" "$2" "$plain" "$stripped"
}

echo '| codec | compile | program | stripped |'
echo '|---|--:|--:|--:|'

kgen_program >main.go
go build ./wire "$kmsg" # so that no time includes a dependency
kmsg_time=$(compile_time "$kmsg")
row "kgen, all APIs" "$(compile_time ./wire)"

kmsg_program 'for key := range int16(100) { use(kmsg.RequestForKey(key)); use(kmsg.ResponseForKey(key)) }' >main.go
row "kmsg, all APIs" "$kmsg_time"

kgen_program -only "$ten" >main.go
row "kgen, ten APIs" "$(compile_time ./wire)"

kmsg_program "$(tr , '\n' <<<"$ten" | sed 's/.*/use(kmsg.NewPtr&Request()); use(kmsg.NewPtr&Response())/')" >main.go
row "kmsg, ten APIs" "$kmsg_time"
