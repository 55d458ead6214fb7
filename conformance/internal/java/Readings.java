import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

import org.apache.kafka.common.protocol.Message;

/**
 * Prints how Kafka's classes read messages. A reading is a line of JSON with the message name, the version, the
 * bytes, and the result of {@link MessageTool#verdict}. An empty object ends each list of readings.
 */
final class Readings {
    private static final HexFormat HEX = HexFormat.of();

    private final Map<String, Class<? extends Message>> messages;
    private final int lowestUnknown;
    private final PrintStream out;

    /** Creates readings of the given messages. Unknown tags are not below lowestUnknown; see {@link Filler}. */
    Readings(Map<String, Class<? extends Message>> messages, int lowestUnknown, PrintStream out) {
        this.messages = messages;
        this.lowestUnknown = lowestUnknown;
        this.out = out;
    }

    /** Prints readings of random messages that Kafka's classes have written, in all versions and styles. */
    void vectors(long seed) {
        messages.forEach((name, type) -> {
            Message fresh = Catalog.create(type);
            for (short v = fresh.lowestSupportedVersion(); v <= fresh.highestSupportedVersion(); v++) {
                for (Filler.Style style : Filler.Style.values()) {
                    int count = style == Filler.Style.TAGS && !Filler.isFlexible(type, v) ? 0 : style.count;
                    for (int n = 0; n < count; n++) {
                        long vectorSeed = seed + name.hashCode() * 1_000_003L + v * 10_007L + style.ordinal() * 101L + n;
                        vector(name, v, style, filled(name, type, new Filler(vectorSeed, style, v, lowestUnknown)));
                    }
                }
            }
        });
        end();
    }

    private static Message filled(String name, Class<? extends Message> type, Filler filler) {
        try {
            return filler.message(type);
        } catch (RuntimeException e) {
            throw new IllegalStateException("cannot fill a " + name, e);
        }
    }

    /** Writes a message and prints its reading. It does not use equals, because NaN is not equal to itself. */
    private void vector(String name, short version, Filler.Style style, Message m) {
        byte[] bytes;
        try {
            bytes = MessageTool.write(m, version);
        } catch (RuntimeException e) {
            // In a new object, records are null even if null is not allowed. The schemas in old releases do not
            // show which records fields can be null.
            if (e instanceof NullPointerException
                    && (style == Filler.Style.DEFAULT || String.valueOf(e.getMessage()).contains("BaseRecords"))) {
                return;
            }
            throw new IllegalStateException(name + " v" + version + ' ' + style, e);
        }
        print(name, version, bytes);
    }

    /**
     * Reads lines with a message name, a version and hexadecimal bytes, separated by tabs, and prints a reading
     * for each. Messages without a class are skipped.
     */
    void decodeInput() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] parts = line.split("\t", -1);
            if (messages.containsKey(parts[0])) {
                print(parts[0], Short.parseShort(parts[1]), HEX.parseHex(parts[2]));
            }
        }
        end();
    }

    private void print(String name, short version, byte[] bytes) {
        out.println("{\"message\":" + Values.quote(name) + ",\"version\":" + version + ",\"sent\":\"" + HEX.formatHex(bytes)
            + "\"," + MessageTool.verdict(messages.get(name), version, bytes, false).substring(1));
    }

    private void end() {
        out.println("{}");
        out.flush();
    }
}
