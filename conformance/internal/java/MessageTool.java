import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Writes and reads messages with Kafka's own classes. The first argument is one of:
 *
 * <ul>
 * <li>names: lists all messages with their lowest and highest version.
 * <li>vectors SEED [NAME...]: prints test vectors of the named messages, or of all, one JSON object per line.
 * <li>misfits SEED: fills messages for one version and encodes them in all other versions. Prints the bytes
 * or Kafka's error.
 * <li>decode: reads lines with a message name, a version and hexadecimal bytes, separated by tabs. For each
 * line, it prints a JSON object with the value that Kafka decodes, the number of bytes left over, and the bytes
 * that Kafka encodes for the value, or with the error.
 * <li>decode-json: like decode, but also prints the value as JSON from Kafka's own converter.
 * </ul>
 *
 * <p>{@link Values} describes the notation of the values.
 */
public final class MessageTool {
    private static final HexFormat HEX = HexFormat.of();
    private static final Map<String, Class<? extends Message>> MESSAGES = Catalog.load();
    private static final PrintStream OUT = new PrintStream(System.out, false, StandardCharsets.UTF_8);

    public static void main(String[] args) throws IOException {
        if (args.length == 1 && args[0].equals("names")) {
            MESSAGES.forEach((name, type) -> {
                Message m = Catalog.create(type);
                OUT.println(name + '\t' + m.lowestSupportedVersion() + '\t' + m.highestSupportedVersion());
            });
        } else if (args.length >= 2 && args[0].equals("vectors")) {
            if (args.length > 2) {
                MESSAGES.keySet().retainAll(List.of(args).subList(2, args.length));
            }
            vectors(Long.parseLong(args[1]));
        } else if (args.length == 2 && args[0].equals("misfits")) {
            misfits(Long.parseLong(args[1]));
        } else if (args.length == 1 && args[0].equals("decode")) {
            decodeInput(false);
        } else if (args.length == 1 && args[0].equals("decode-json")) {
            decodeInput(true);
        } else {
            System.err.println("usage: MessageTool names | vectors seed [name...] | misfits seed | decode | decode-json");
            System.exit(2);
        }
        OUT.flush();
    }

    // ---- vectors ----

    private static void vectors(long seed) {
        MESSAGES.forEach((name, type) -> {
            Message fresh = Catalog.create(type);
            for (short v = fresh.lowestSupportedVersion(); v <= fresh.highestSupportedVersion(); v++) {
                for (Filler.Style style : Filler.Style.values()) {
                    int count = style == Filler.Style.TAGS && !Filler.isFlexible(type, v) ? 0 : style.count;
                    for (int n = 0; n < count; n++) {
                        vector(seed, name, type, v, style, n);
                    }
                }
            }
        });
    }

    private static void vector(long seed, String name, Class<? extends Message> type, short version,
            Filler.Style style, int n) {
        // Each vector has its own seed, so a new message does not change the other vectors.
        long vectorSeed = seed + name.hashCode() * 1_000_003L + version * 10_007L + style.ordinal() * 101L + n;
        Message m = new Filler(vectorSeed, style, version).message(type);
        byte[] bytes = write(m, version);
        Message back = Catalog.create(type);
        back.read(new ByteBufferAccessor(ByteBuffer.wrap(bytes)), version);
        if (!back.equals(m)) {
            throw new IllegalStateException(name + " v" + version + " " + style + ": read " + back + ", wrote " + m);
        }
        OUT.println("{\"message\":\"" + name + "\",\"version\":" + version + ",\"kind\":\""
            + style.name().toLowerCase() + "\",\"n\":" + n + header(name, m, version, style, bytes)
            + ",\"hex\":\"" + HEX.formatHex(bytes) + "\",\"json\":" + Values.print(m) + '}');
    }

    /**
     * Returns the header-related JSON members of a request or response vector. LOWEST vectors are short, so they
     * also include the whole frame.
     */
    private static String header(String name, Message m, short version, Filler.Style style, byte[] body) {
        boolean request = name.endsWith("Request");
        if (!(m instanceof ApiMessage) || (!request && !name.endsWith("Response"))) {
            return "";
        }
        short key = ((ApiMessage) m).apiKey();
        ApiMessageType api = ApiMessageType.fromApiKey(key);
        short headerVersion = request ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version);
        String text = ",\"headerVersion\":" + headerVersion;
        if (style != Filler.Style.LOWEST) {
            return text;
        }
        byte[] header = write(request
            ? new RequestHeaderData().setRequestApiKey(key).setRequestApiVersion(version).setClientId("")
            : new ResponseHeaderData(), headerVersion);
        ByteBuffer frame = ByteBuffer.allocate(4 + header.length + body.length);
        frame.putInt(header.length + body.length).put(header).put(body);
        return text + ",\"apiKey\":" + key + ",\"frame\":\"" + HEX.formatHex(frame.array()) + '"';
    }

    // ---- misfits ----

    private static void misfits(long seed) {
        MESSAGES.forEach((name, type) -> {
            Message fresh = Catalog.create(type);
            for (short of = fresh.lowestSupportedVersion(); of <= fresh.highestSupportedVersion(); of++) {
                for (short in = fresh.lowestSupportedVersion(); in <= fresh.highestSupportedVersion(); in++) {
                    if (of != in) {
                        long vectorSeed = seed + name.hashCode() * 1_000_003L + of * 10_007L + in;
                        misfit(name, new Filler(vectorSeed, Filler.Style.RANDOM, of).message(type), in);
                    }
                }
            }
        });
    }

    private static void misfit(String name, Message m, short version) {
        String start = "{\"message\":\"" + name + "\",\"version\":" + version + ",\"value\":" + Values.print(m);
        try {
            OUT.println(start + ",\"again\":\"" + HEX.formatHex(write(m, version)) + "\"}");
        } catch (RuntimeException e) {
            OUT.println(start + ",\"refusesAgain\":" + Values.quote(e.toString()) + '}');
        }
    }

    // ---- decode ----

    private static void decodeInput(boolean converters) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] parts = line.split("\t", -1);
            OUT.println(verdict(MESSAGES.get(parts[0]), Short.parseShort(parts[1]), HEX.parseHex(parts[2]),
                converters));
            if (!in.ready()) {
                OUT.flush();
            }
        }
    }

    static String verdict(Class<? extends Message> type, short version, byte[] bytes, boolean converters) {
        Message m = Catalog.create(type);
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            m.read(new ByteBufferAccessor(input), version);
        } catch (RuntimeException e) {
            return "{\"refuses\":" + Values.quote(e.toString()) + '}';
        }
        String decoded = "{\"value\":" + Values.print(m) + ",\"left\":" + input.remaining()
            + (converters ? ",\"json\":" + Converters.print(m, version) : "");
        try {
            return decoded + ",\"again\":\"" + HEX.formatHex(write(m, version)) + "\"}";
        } catch (RuntimeException e) {
            return decoded + ",\"refusesAgain\":" + Values.quote(e.toString()) + '}';
        }
    }

    static byte[] write(Message m, short version) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[m.size(cache, version)];
        ByteBuffer output = ByteBuffer.wrap(bytes);
        m.write(new ByteBufferAccessor(output), cache, version);
        if (output.hasRemaining()) {
            throw new IllegalStateException("size() counts " + output.remaining() + " bytes too many");
        }
        return bytes;
    }
}
