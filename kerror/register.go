package kerror

import "sync"

// Register gives a name to a code of a later Kafka release, a fork or a private
// protocol, and returns the code. Call it once for each code:
//
//	var TierWarming = kerror.Register(10000, "TIER_WARMING")
//
// [Code.String] and [Lookup] then use the name throughout the process, and so
// do errors and logs. Register changes nothing else: it does not make the code
// retriable, or add it to [Codes]. A response carries only the number, so other
// programs, such as kgen-inspect, do not learn the name.
//
// Number your own codes from 10000, to stay clear of those that Kafka will add.
//
// The codes of Kafka 4.4, from -1 to 136, keep their names, and Lookup keeps
// returning those codes for those names. In any other conflict, the latest call
// of Register wins. So you can keep the call when an upgrade of this package
// adds the same number or name.
//
// Register is safe for concurrent use.
func Register(code Code, name string) Code {
	if code.inKafka44() {
		return code
	}

	registry.Lock()
	defer registry.Unlock()
	if registry.names == nil {
		registry.names, registry.codes = map[Code]string{}, map[string]Code{}
	}
	registry.names[code] = name
	registry.codes[name] = code
	return code
}

// registry holds the names from Register. It has no initializer, which every
// program that imports this package would have to link.
var registry struct {
	sync.Mutex
	names map[Code]string
	codes map[string]Code
}

func registeredName(code Code) (name string, found bool) {
	if code.inKafka44() {
		return "", false // without the lock
	}

	registry.Lock()
	defer registry.Unlock()
	name, found = registry.names[code]
	return name, found
}

func registeredCode(name string) (code Code, found bool) {
	registry.Lock()
	defer registry.Unlock()
	code, found = registry.codes[name]
	return code, found
}

// inKafka44 reports whether Kafka 4.4 defines the code. The range must not grow
// with the table, or an upgrade would undo calls of Register.
func (c Code) inKafka44() bool { return -1 <= c && c <= 136 }
