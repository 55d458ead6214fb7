import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes and reads messages with the classes of any Kafka release since 2.4. The argument is a seed. The program
 * prints {@link Readings} of random messages, and then of the lines in standard input.
 */
public final class ReleaseTool {
    public static void main(String[] args) throws IOException {
        if (args.length != 1) {
            System.err.println("usage: ReleaseTool seed");
            System.exit(2);
        }
        Readings readings = new Readings(Catalog.load(), 0, new PrintStream(System.out, false, StandardCharsets.UTF_8));
        readings.vectors(Long.parseLong(args[0]));
        readings.decodeInput();
    }
}
