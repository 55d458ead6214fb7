import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.TaggedFields;

/**
 * Hides differences between the classes of Kafka's releases. UUIDs have Java's own class before 2.8, and the
 * classes for records moved to another package in 4.3. The jars in the class path decide which ones are used.
 */
final class Release {
    static final Class<?> RECORDS = find("org.apache.kafka.common.record.internal.BaseRecords", "org.apache.kafka.common.record.BaseRecords");
    private static final Class<?> MEMORY_RECORDS =
        find("org.apache.kafka.common.record.internal.MemoryRecords", "org.apache.kafka.common.record.MemoryRecords");
    static final Class<?> UUID = find("org.apache.kafka.common.Uuid", "java.util.UUID");

    private Release() {
    }

    private static Class<?> find(String... names) {
        for (String name : names) {
            try {
                return Class.forName(name);
            } catch (ClassNotFoundException e) {
                // Try the next name.
            }
        }
        throw new IllegalStateException("class not found: " + String.join(" or ", names));
    }

    static Object uuid(long high, long low) {
        try {
            return UUID.getConstructor(long.class, long.class).newInstance(high, low);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the text of a UUID in Kafka's format, which is unpadded URL-safe base64. */
    static String print(Object uuid) {
        if (!(uuid instanceof UUID id)) {
            return uuid.toString();
        }
        ByteBuffer bytes = ByteBuffer.allocate(16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** Returns the tagged fields of a version by number. It uses reflection because old releases have no method for it. */
    @SuppressWarnings("unchecked")
    static Map<Integer, Field> fields(TaggedFields tagged) {
        try {
            java.lang.reflect.Field fields = TaggedFields.class.getDeclaredField("fields");
            fields.setAccessible(true);
            return (Map<Integer, Field>) fields.get(tagged);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static Object records(ByteBuffer bytes) {
        return invoke("readableRecords", null, bytes, ByteBuffer.class);
    }

    /** Returns the bytes of a MemoryRecords object. */
    static ByteBuffer bytes(Object records) {
        return ((ByteBuffer) invoke("buffer", records, null)).duplicate();
    }

    private static Object invoke(String name, Object on, Object argument, Class<?>... parameters) {
        try {
            Method method = MEMORY_RECORDS.getMethod(name, parameters);
            return parameters.length == 0 ? method.invoke(on) : method.invoke(on, argument);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
