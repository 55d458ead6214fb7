import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Writes and reads FetchRequest and MetadataRequest with tags that Kafka's schemas lack, as a fork does.
 *
 * <p>Each input line has five columns, separated by tabs: the name of the message, its version, the tags to write in
 * the message, those to write in its one topic, and hexadecimal bytes to read. Each output line has three: the bytes
 * written, and the tags that were read from the message and from its topic.
 *
 * <p>Tags look like "5=aa 10000=0261". A FetchRequest also has the ClusterId "c", which is Kafka's own tag 0.
 */
public final class TagTool {
    private static final HexFormat HEX = HexFormat.of();

    public static void main(String[] args) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] columns = line.split("\t", -1);
            boolean isFetch = columns[0].equals("FetchRequest");
            short version = Short.parseShort(columns[1]);

            Message written = isFetch ? fetchRequest() : metadataRequest();
            written.unknownTaggedFields().addAll(parse(columns[2]));
            topic(written).unknownTaggedFields().addAll(parse(columns[3]));

            Message read = isFetch ? new FetchRequestData() : new MetadataRequestData();
            readAll(read, version, HEX.parseHex(columns[4]));

            System.out.println(String.join("\t",
                HEX.formatHex(MessageTool.write(written, version)), format(read), format(topic(read))));
        }
    }

    private static Message fetchRequest() {
        return new FetchRequestData().setClusterId("c").setTopics(List.of(new FetchRequestData.FetchTopic()));
    }

    private static Message metadataRequest() {
        return new MetadataRequestData().setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName("t")));
    }

    private static Message topic(Message request) {
        if (request instanceof FetchRequestData fetch) {
            return fetch.topics().get(0);
        }
        return ((MetadataRequestData) request).topics().get(0);
    }

    private static void readAll(Message message, short version, byte[] bytes) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        message.read(new ByteBufferAccessor(input), version);
        if (input.hasRemaining()) {
            throw new IllegalStateException(input.remaining() + " bytes left of " + HEX.formatHex(bytes));
        }
    }

    private static List<RawTaggedField> parse(String tags) {
        List<RawTaggedField> fields = new ArrayList<>();
        for (String tag : tags.split(" ")) {
            if (!tag.isEmpty()) {
                String[] parts = tag.split("=", -1);
                fields.add(new RawTaggedField(Integer.parseInt(parts[0]), HEX.parseHex(parts[1])));
            }
        }
        return fields;
    }

    /** Returns the unknown tags of a struct, in the order in which they were read. */
    private static String format(Message struct) {
        return struct.unknownTaggedFields().stream()
            .map(field -> field.tag() + "=" + HEX.formatHex(field.data()))
            .collect(Collectors.joining(" "));
    }
}
