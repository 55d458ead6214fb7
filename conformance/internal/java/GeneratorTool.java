import java.io.BufferedWriter;
import java.io.PrintStream;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.ObjectMapper;

import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.message.MessageClassGenerator;
import org.apache.kafka.message.MessageGenerator;
import org.apache.kafka.message.MessageSpec;

/**
 * Runs Kafka's message generator on a directory of schemas, compiles the generated classes, and writes and reads
 * messages with them.
 *
 * <p>The arguments are the directory and a seed. First, it prints a line of JSON for each schema, with the file
 * name without .json and the error of the generator or the compiler, if there is one. Then it prints
 * {@link Readings} of random messages, and finally of the lines in standard input.
 */
public final class GeneratorTool {
    /** The package of the generated classes. */
    static final String PACKAGE = "made";
    /** The number of classes compiled together. After an error, the rest of the batch is compiled again. */
    private static final int BATCH = 60;
    /** A number above all known tags in the schemas. */
    private static final int LOWEST_UNKNOWN = 100;

    private static final PrintStream OUT = new PrintStream(System.out, false, StandardCharsets.UTF_8);

    private final Map<String, String> refusals = new TreeMap<>();
    private final Map<String, Class<? extends Message>> messages = new TreeMap<>();

    public static void main(String[] args) throws Exception {
        if (args.length != 2) {
            System.err.println("usage: GeneratorTool dir seed");
            System.exit(2);
        }
        GeneratorTool tool = new GeneratorTool();
        tool.build(Path.of(args[0]));
        tool.messages.keySet().forEach(file -> OUT.println("{\"file\":" + Values.quote(file) + "}"));
        tool.refusals.forEach((file, why) ->
            OUT.println("{\"file\":" + Values.quote(file) + ",\"refused\":" + Values.quote(why) + '}'));
        OUT.println("{}"); // the end of the list
        Readings readings = new Readings(tool.messages, LOWEST_UNKNOWN, OUT);
        readings.vectors(Long.parseLong(args[1]));
        readings.decodeInput();
    }

    // ---- classes ----

    /** Generates and compiles the classes for all schemas in a directory. */
    private void build(Path dir) throws Exception {
        List<Path> files;
        try (Stream<Path> list = Files.list(dir)) {
            files = list.filter(f -> f.toString().endsWith(".json")).sorted().toList();
        }
        // Keyed by file name. Class names are unique too.
        Map<String, Compiler.Source> sources = new TreeMap<>();
        for (Path path : files) {
            String file = path.getFileName().toString().replaceFirst("\\.json$", "");
            try {
                sources.put(file, generate(path));
            } catch (Exception e) {
                refusals.put(file, reason(e));
            }
        }
        List<String> left = new ArrayList<>(sources.keySet());
        for (int i = 0; i < left.size(); i += BATCH) {
            compile(sources, new ArrayList<>(left.subList(i, Math.min(i + BATCH, left.size()))));
        }
    }

    /** Generates the class for a schema. It uses reflection because the generator's classes are package-private. */
    private static Compiler.Source generate(Path schema) throws Exception {
        Field serde = MessageGenerator.class.getDeclaredField("JSON_SERDE");
        serde.setAccessible(true);
        MessageSpec spec = ((ObjectMapper) serde.get(null)).readValue(schema.toFile(), MessageSpec.class);
        Constructor<?> constructor = Class.forName("org.apache.kafka.message.MessageDataGenerator")
            .getDeclaredConstructor(String.class);
        constructor.setAccessible(true);
        MessageClassGenerator generator = (MessageClassGenerator) constructor.newInstance(PACKAGE);
        StringWriter text = new StringWriter();
        try (BufferedWriter out = new BufferedWriter(text)) {
            generator.generateAndWrite(spec, out);
        }
        // These classes have moved to other packages since the generator was released.
        String source = text.toString()
            .replace("import org.apache.kafka.common.utils.ByteUtils", "import org.apache.kafka.common.utils.internals.ByteUtils")
            .replace("import org.apache.kafka.common.utils.Implicit", "import org.apache.kafka.common.utils.internals.Implicit");
        return new Compiler.Source(PACKAGE + '.' + generator.outputName(spec), source);
    }

    /** Compiles a batch of files, retrying without those that have errors. */
    private void compile(Map<String, Compiler.Source> sources, List<String> files) throws Exception {
        if (files.isEmpty()) {
            return;
        }
        Compiler compiler = new Compiler();
        Map<String, String> errors = compiler.compile(files.stream().map(sources::get).toList());
        if (!errors.isEmpty()) {
            files.removeIf(file -> {
                String error = errors.get(sources.get(file).name());
                if (error != null) {
                    refusals.put(file, "javac: " + error);
                }
                return error != null;
            });
            if (errors.containsKey("")) {
                throw new IllegalStateException(errors.get(""));
            }
            compile(sources, files);
            return;
        }
        for (String file : files) {
            Class<?> type = compiler.loader().loadClass(sources.get(file).name());
            try {
                Catalog.create(type);
                for (Class<?> struct : type.getDeclaredClasses()) {
                    Catalog.create(struct); // fails if a default is invalid
                }
                messages.put(file, type.asSubclass(Message.class));
            } catch (ExceptionInInitializerError | IllegalStateException e) {
                refusals.put(file, "class: " + reason(e));
            }
        }
    }

    /** Returns the first line of the root cause. */
    private static String reason(Throwable e) {
        while (e.getCause() != null && (e.getCause() != e)) {
            e = e.getCause();
        }
        return String.valueOf(e).lines().findFirst().orElse("");
    }
}
