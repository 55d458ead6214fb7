import java.io.IOException;

import kafka.Kafka;
import kafka.tools.StorageTool;

/**
 * Formats the log directories and runs a broker until standard input is closed, so that the broker
 * also stops if the test that started it crashes. The broker logs its warnings and errors to
 * standard error.
 *
 * <p>The arguments are the configuration file and the cluster ID.
 */
public final class BrokerTool {
    /** Brokers load this class by name, so it must be compiled together with this one. */
    static final Class<?> REMOTE_STORAGE = RemoteDirectory.class;

    public static void main(String[] args) {
        // The logger reads these once, so they come before the first use of Kafka's classes.
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");

        String config = args[0];
        String clusterId = args[1];
        String[] format = {"format", "--ignore-formatted", "-t", clusterId, "-c", config};
        int status = StorageTool.execute(format, System.out);
        if (status != 0) {
            System.exit(status);
        }
        Thread watch = new Thread(BrokerTool::exitAtEOF);
        watch.setDaemon(true);
        watch.start();
        Kafka.main(new String[] {config});
    }

    private static void exitAtEOF() {
        try {
            while (System.in.read() >= 0) {
                // Discard the input.
            }
        } catch (IOException e) {
            System.err.println(e);
        }
        System.exit(0); // runs the broker's shutdown hook
    }
}
