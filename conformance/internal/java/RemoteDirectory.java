import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * A tiered storage backend that keeps segments in a directory shared by all brokers. The "delay" setting slows down
 * the first read of each segment by that many milliseconds.
 */
public final class RemoteDirectory implements RemoteStorageManager {
    private static final String LOG = "LOG";
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private Path dir;
    private long delay;

    @Override
    public void configure(Map<String, ?> configs) {
        dir = Path.of((String) configs.get("dir"));
        Object delay = configs.get("delay");
        this.delay = delay == null ? 0 : Long.parseLong((String) delay);
    }

    private Path file(RemoteLogSegmentMetadata segment, String kind) {
        return dir.resolve(segment.remoteLogSegmentId().id() + "." + kind);
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data) {
        try {
            Files.createDirectories(dir);
            Files.copy(data.logSegment(), file(segment, LOG));
            Files.copy(data.offsetIndex(), file(segment, IndexType.OFFSET.name()));
            Files.copy(data.timeIndex(), file(segment, IndexType.TIMESTAMP.name()));
            Files.copy(data.producerSnapshotIndex(), file(segment, IndexType.PRODUCER_SNAPSHOT.name()));
            if (data.transactionIndex().isPresent()) {
                Files.copy(data.transactionIndex().get(), file(segment, IndexType.TRANSACTION.name()));
            }
            ByteBuffer epochs = data.leaderEpochIndex().duplicate();
            byte[] bytes = new byte[epochs.remaining()];
            epochs.get(bytes);
            Files.write(file(segment, IndexType.LEADER_EPOCH.name()), bytes);
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) {
        return fetchLogSegment(segment, start, Integer.MAX_VALUE - 1);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end) {
        if (delay > 0 && read.add(segment.remoteLogSegmentId().id().toString())) {
            try {
                Thread.sleep(delay);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the broker canceled the read
            }
        }
        byte[] all = read(file(segment, LOG));
        return new ByteArrayInputStream(Arrays.copyOfRange(all, start, Math.min(all.length, end + 1)));
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        Path file = file(segment, type.name());
        if (!Files.exists(file)) { // segments without transactions have no index for them
            throw new RemoteResourceNotFoundException(file + " is missing");
        }
        return new ByteArrayInputStream(read(file));
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {
        String id = segment.remoteLogSegmentId().id() + ".";
        try (Stream<Path> files = Files.list(dir)) {
            for (Path file : files.filter(f -> f.getFileName().toString().startsWith(id)).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
    }
}
