package apis

// A Target is the kind of broker that a request must be sent to. The public type of
// the same name has the same values, and describes them.
type Target uint8

const (
	AnyBroker Target = iota
	Controller
	GroupCoordinator
	TransactionCoordinator
	ShareCoordinator
	PartitionLeader
	ParticularBroker
)

var targetNames = [...]string{
	"any broker", "controller", "group coordinator", "transaction coordinator",
	"share coordinator", "partition leader", "particular broker",
}

// String returns a short description, such as "partition leader".
func (t Target) String() string {
	if int(t) < len(targetNames) {
		return targetNames[t]
	}
	return "unknown target"
}
