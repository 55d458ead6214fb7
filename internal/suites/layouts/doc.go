// Package layouts checks gen/kafka against the byte layouts in Kafka's protocol guide.
//
// The file layouts.txt has the facts of the guide, and conformance/layouts keeps it current.
// This package reads that file and writes sample frames from it. Its tests require generated
// code to encode and decode those frames. The package imports only the standard library, so
// a bug in kgen's parser, model or codecs cannot also be in the expected bytes.
//
// # Notation
//
// A line at the margin starts a message. Its fields follow in the order of their bytes,
// indented by one tab for each level:
//
//	MetadataRequest key=3 versions=0-13 flexible=9+ header1=0-8 header2=9+
//		topics []struct null=1+
//			topic_id uuid versions=10+
//			name string null=10+
//		allow_auto_topic_creation bool versions=4+
//
// A message has a name and these attributes:
//
//	key=N       the API key; headers have none
//	versions=R  the documented versions
//	flexible=R  the versions with compact lengths and tagged fields
//	headerN=R   the versions that follow version N of RequestHeader or ResponseHeader
//
// A field has a name, a type and these attributes:
//
//	versions=R  the versions that have the field; by default, those of its parent
//	null=R      the versions in which it can be null
//	classic=R   the flexible versions in which its length is not compact
//	tag=N       the tag of a tagged field
//
// The types are bool, int8, int16, uint16, int32, uint32, int64, float64, uuid, string, bytes,
// records and struct. The prefix [] makes an array. A range R is written 3, 3-5 or 3+. Without
// "=R", an attribute applies to all versions of its line. A line that starts with # is a comment.
package layouts
