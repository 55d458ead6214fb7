package schemafacts

// IsMainCode reports whether an error code with the given Go name gets the code of a failed request.
// Other codes, such as AcknowledgeErrorCode in ShareFetch, are about only a part of the work.
func IsMainCode(goName string) bool { return goName == "ErrorCode" || goName == "PartitionErrorCode" }

// ReportsFailure reports whether an error code means that a request or an item has failed. Clients and servers
// must agree on that. A tagged code with a name of its own, such as TopicConfigErrorCode, is only a remark.
func ReportsFailure(goName string, isTagged bool) bool { return !isTagged || IsMainCode(goName) }
