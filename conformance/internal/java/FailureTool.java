import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Prints the error responses of Kafka 3.9. Each line of the file has an API key, a version and
 * a hex-encoded request, and is printed with the hex-encoded UNSUPPORTED_VERSION response.
 * Requests that Kafka rejects are skipped.
 */
public class FailureTool {
    public static void main(String[] args) throws IOException {
        for (String line : Files.readAllLines(Path.of(args[0]))) {
            String[] words = line.split(" ", -1);
            short version = Short.parseShort(words[1]);
            ByteBuffer body = ByteBuffer.wrap(HexFormat.of().parseHex(words[2]));
            ByteBuffer bytes;
            try {
                AbstractResponse response = AbstractRequest.parseRequest(ApiKeys.forId(Integer.parseInt(words[0])), version, body)
                    .request.getErrorResponse(new UnsupportedVersionException(""));
                bytes = MessageUtil.toByteBuffer(response.data(), version);
            } catch (RuntimeException e) {
                continue;
            }
            byte[] content = new byte[bytes.remaining()];
            bytes.get(content);
            System.out.println(line + " " + HexFormat.of().formatHex(content));
        }
    }
}
