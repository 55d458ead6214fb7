import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

import org.apache.kafka.common.config.ConfigDef;

/**
 * Prints constants of Kafka's classes. Each line has the class, the name and the value, separated by tabs.
 *
 * <p>The arguments are groups of three. "numbers CLASS MEMBER" prints the constants of an enumeration with the
 * value of a method or field. "constants CLASS SUFFIX" prints the static fields whose names have the suffix.
 * "prefixed CLASS PREFIX" prints those whose names have the prefix.
 * "configs CLASS MEMBER" prints the configurations that a static method or field defines, with their types.
 */
public final class ListTool {
    public static void main(String[] args) throws ReflectiveOperationException {
        for (int i = 0; i < args.length; i += 3) {
            Class<?> type = Class.forName(args[i + 1]);
            if (args[i].equals("numbers")) {
                for (Object constant : type.getEnumConstants()) {
                    print(type, ((Enum<?>) constant).name(), value(type, constant, args[i + 2]));
                }
                continue;
            }
            if (args[i].equals("configs")) {
                for (ConfigDef.ConfigKey key : ((ConfigDef) value(type, null, args[i + 2])).configKeys().values()) {
                    print(type, key.name, key.type);
                }
                continue;
            }
            for (Field f : type.getDeclaredFields()) {
                boolean matches = args[i].equals("prefixed") ? f.getName().startsWith(args[i + 2]) : f.getName().endsWith(args[i + 2]);
                if (Modifier.isStatic(f.getModifiers()) && matches) {
                    print(type, f.getName(), open(f).get(null));
                }
            }
        }
    }

    private static void print(Class<?> type, String name, Object value) {
        System.out.println(type.getName() + '\t' + name + '\t' + value);
    }

    private static Object value(Class<?> type, Object constant, String member) throws ReflectiveOperationException {
        try {
            return open(type.getMethod(member)).invoke(constant);
        } catch (NoSuchMethodException e) {
            return open(type.getDeclaredField(member)).get(constant);
        }
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }
}
