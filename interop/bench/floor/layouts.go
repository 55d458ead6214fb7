package floor

// These functions skip consecutive fields of fixed size with a sum in the order
// of the schema: i += 4 + 2 skips an int32 and an int16.

func metadataV12(b []byte) int {
	i := 4 // throttle time
	brokers, i := array(b, i)
	for range brokers {
		i = skipString(b, i+4) // node ID, host
		i = skipString(b, i+4) // port, rack
		i = skipTags(b, i)
	}

	i = skipString(b, i) + 4 // cluster ID, controller ID
	topics, i := array(b, i)
	for range topics {
		i = skipString(b, i+2) + 16 + 1 // error, name, topic ID, is internal
		var partitions int
		partitions, i = array(b, i)
		for range partitions {
			i += 2 + 4 + 4 + 4    // error, index, leader, leader epoch
			i = skipInts(b, i, 4) // replicas
			i = skipInts(b, i, 4) // in sync
			i = skipInts(b, i, 4) // offline
			i = skipTags(b, i)
		}
		i = skipTags(b, i+4) // authorized operations
	}
	return skipTags(b, i)
}

func fetchV12(b []byte) int {
	i := 4 + 2 + 4 // throttle time, error, session
	topics, i := array(b, i)
	for range topics {
		i = fetchPartitions(b, skipString(b, i))
	}
	return skipTags(b, i)
}

func fetchV16(b []byte) int {
	i := 4 + 2 + 4
	topics, i := array(b, i)
	for range topics {
		i = fetchPartitions(b, i+16) // topic ID instead of the name
	}
	return skipTags(b, i)
}

func fetchPartitions(b []byte, i int) int {
	partitions, i := array(b, i)
	for range partitions {
		i += 4 + 2 + 8 + 8 + 8 // index, error, three offsets
		var aborted int
		aborted, i = array(b, i)
		for range aborted {
			i = skipTags(b, i+8+8)
		}
		i = skipString(b, i+4) // preferred replica, records
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}

func produceV9(b []byte) int {
	i := skipString(b, 0) + 2 + 4 // transactional ID, acks, timeout
	topics, i := array(b, i)
	for range topics {
		i = skipString(b, i)
		var partitions int
		partitions, i = array(b, i)
		for range partitions {
			i = skipString(b, i+4) // index, records
			i = skipTags(b, i)
		}
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}

func listOffsetsV7(b []byte) int {
	topics, i := array(b, 4) // throttle time
	for range topics {
		i = skipString(b, i)
		var partitions int
		partitions, i = array(b, i)
		for range partitions {
			i = skipTags(b, i+4+2+8+8+4)
		}
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}

func offsetCommitV8(b []byte) int {
	i := skipString(b, 0) + 4 // group, generation
	i = skipString(b, i)      // member
	i = skipString(b, i)      // instance
	topics, i := array(b, i)
	for range topics {
		i = skipString(b, i)
		var partitions int
		partitions, i = array(b, i)
		for range partitions {
			i = skipString(b, i+4+8+4) // index, offset, leader epoch, metadata
			i = skipTags(b, i)
		}
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}

func joinGroupV9(b []byte) int {
	i := 4 + 2 + 4           // throttle time, error, generation
	i = skipString(b, i)     // protocol type
	i = skipString(b, i)     // protocol
	i = skipString(b, i) + 1 // leader, skip assignment
	i = skipString(b, i)     // member
	members, i := array(b, i)
	for range members {
		i = skipString(b, i) // member
		i = skipString(b, i) // instance
		i = skipString(b, i) // metadata
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}

func apiVersionsV3(b []byte) int {
	keys, i := array(b, 2) // error
	for range keys {
		i = skipTags(b, i+2+2+2)
	}
	return skipTags(b, i+4) // throttle time
}

func deleteRecordsV2(b []byte) int {
	topics, i := array(b, 0)
	for range topics {
		i = skipString(b, i)
		var partitions int
		partitions, i = array(b, i)
		for range partitions {
			i = skipTags(b, i+4+8)
		}
		i = skipTags(b, i)
	}
	return skipTags(b, i+4) // timeout
}

func describeConfigsV4(b []byte) int {
	results, i := array(b, 4) // throttle time
	for range results {
		i = skipString(b, i+2) // error, message
		i = skipString(b, i+1) // type, name
		var entries int
		entries, i = array(b, i)
		for range entries {
			i = skipString(b, i)             // name
			i = skipString(b, i) + 1 + 1 + 1 // value, read only, source, sensitive
			var synonyms int
			synonyms, i = array(b, i)
			for range synonyms {
				i = skipString(b, i) // name
				i = skipString(b, i) // value
				i = skipTags(b, i+1) // source
			}
			i = skipString(b, i+1) // type, documentation
			i = skipTags(b, i)
		}
		i = skipTags(b, i)
	}
	return skipTags(b, i)
}
