package inspectcmd

import "github.com/kgen-go/kgen/cmd/internal/base"

var InputsTopic = base.Command{
	Usage: "inputs",
	Short: "the notations, captures and messages that decode reads",
	Long: `Decode detects these notations:

	raw bytes, hex, base64   00000013, 00:00:00:13, AAAAEw==
	hex dumps                hexdump -C, od -tx1, xxd, Netty, PowerShell, and Wireshark,
	                         including Follow TCP Stream; also if copied from a web page
	source code and logs     [0, 10, -1], b"\x00\x05", var b = []byte{0, 5, 't'}
	one TCP packet           from tcpdump -x or Wireshark, starting at the IP, Ethernet,
	                         loopback or Linux "any" header

If decode rejects the text as ambiguous, choose a notation with -in. Hex digits that do
not mix uppercase and lowercase, such as AAAAAAAA, are read as hex unless you pass
-in base64. Base64 that has only lowercase letters needs that flag too, because such text
is more often a word.

Pass -in dump for a single row of a dump that has no text after its bytes, or whose text
differs from them and is not between bars. Its offset could also be bytes, so decode usually
refuses such a row. If only one space follows the offset, decode reads the row as hex.

Decode recognizes a record batch outside a message only as raw bytes, so convert it first
with "xxd -r -p" or "base64 -d". It accepts the zeros that end a preallocated segment.

Messages:

The built-in schemas include the versions that Kafka 4 dropped. They lack the four APIs
that only ZooKeeper clusters used: LeaderAndIsr, StopReplica, UpdateMetadata and
ControlledShutdown. To decode those, pass older schemas with -schemas.

A KRaft metadata record may start with a prefix that gives its version, and so may any
message whose schema has "type": "data". Decode assumes that the prefix is there if that
is the only way to decode the input. If both ways work, it tells you how to choose.

Packet captures:

Decode handles reordered packets, reused ports and raw SASL tokens, and resumes after
missing packets. It reads these formats, and skips and counts other packets:

	file            pcap, including older variants, and pcapng 1.0 and 1.2, optionally
	                compressed with gzip, Zstandard or LZ4
	link            Ethernet, raw IP, BSD loopback, Linux "any" (SLL, SLL2), NFLOG,
	                pflog, OpenBSD enc, macOS PKTAP, PPP, Cisco HDLC, FDDI, and
	                unencrypted 802.11, also with radiotap or Prism
	encapsulation   VLAN and QinQ, LLC/SNAP, MPLS, PPPoE
	network         IPv4 and IPv6, including fragments, extension headers and AH
	IP tunnels      IP in IP, MPLS in IP, EtherIP, GRE, PPTP, ERSPAN I, II and III
	UDP tunnels     VXLAN (ports 4789 and 8472), Geneve (6081), GTP-U (2152), GUE (666
	                and 6080)

Convert other file formats with Wireshark's editcap, and Windows traces with
"pktmon etl2pcap".

If a capture has only the start of a response, -summary counts each error code in that
part once. In JSON, the summary counts such a call as unanswered, and omits its codes.

For the largest inputs that decode reads, see docs/reference/limits.md.
`,
}
