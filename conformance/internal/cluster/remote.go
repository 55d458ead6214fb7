package cluster

import "fmt"

const remoteStorage = `
remote.log.storage.system.enable=true
remote.log.storage.manager.class.name=RemoteDirectory
remote.log.storage.manager.impl.prefix=rsm.config.
rsm.config.dir=%s
remote.log.metadata.manager.class.name=org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager
remote.log.metadata.manager.listener.name=BROKER
rlmm.config.remote.log.metadata.topic.num.partitions=1
rlmm.config.remote.log.metadata.topic.replication.factor=1
remote.log.manager.task.interval.ms=200
log.retention.check.interval.ms=200
log.initial.task.delay.ms=200
`

// RemoteStorage returns the settings for tiered storage, for [StartWith]. Remote
// segments are copied to the given directory soon after they are complete.
func RemoteStorage(dir string) string { return fmt.Sprintf(remoteStorage, dir) }
