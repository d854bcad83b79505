package dev.casty.testkit.trace;

import dev.casty.ActorRef;
import dev.casty.runtime.classfile.ClassFile;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds {@code @Sensitive} in a class and in the declared types of its fields. The annotation is not retained at run
 * time, so it is read from class files. This also covers types that the annotation processor has never seen.
 */
final class SensitiveTypes {
    private static final String ANNOTATION = "Ldev/casty/annotation/Sensitive;";
    private static final Pattern CLASS_NAME = Pattern.compile("L([^;<:]+)[;<]");
    /** The type arguments of these fields describe other messages, not the field's own content. */
    private static final Pattern ADDRESS = Pattern.compile("Ldev/casty/(Recipient|ReplyTo)[;<]");

    private static final int MAX_DEPTH = 16;

    private static final ClassValue<Boolean> IS_SENSITIVE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return declares(type, new HashSet<>());
        }
    };

    private SensitiveTypes() {}

    /** Returns whether the value's text may contain something sensitive. */
    static boolean mayOccurIn(Object value) {
        return mayOccurIn(value, 0);
    }

    private static boolean mayOccurIn(@Nullable Object value, int depth) {
        if (value == null) {
            return false;
        }
        Stream<?> elements = switch (value) {
            case Collection<?> collection -> collection.stream();
            case Map<?, ?> map -> Stream.concat(map.keySet().stream(), map.values().stream());
            case Optional<?> optional -> optional.stream();
            default -> Stream.empty();
        };
        return depth > MAX_DEPTH
                || IS_SENSITIVE.get(value.getClass())
                || elements.anyMatch(each -> mayOccurIn(each, depth + 1));
    }

    private static boolean declares(@Nullable Class<?> type, Set<Class<?>> visited) {
        if (type == null || type.getClassLoader() == null || ActorRef.class.isAssignableFrom(type)) {
            return false;
        }
        if (!visited.add(type)) {
            return false;
        }
        return ClassFile.of(type).filter(file -> declares(file, type, visited)).isPresent()
                || declares(type.getSuperclass(), visited)
                || Stream.of(type.getInterfaces()).anyMatch(each -> declares(each, visited));
    }

    private static boolean declares(ClassFile file, Class<?> type, Set<Class<?>> visited) {
        return file.texts().anyMatch(ANNOTATION::equals)
                || file.instanceFields()
                        .map(ClassFile.Member::signature)
                        .filter(signature -> !ADDRESS.matcher(signature).lookingAt())
                        .flatMap(signature -> CLASS_NAME.matcher(signature).results())
                        .flatMap(name -> load(name.group(1), type).stream())
                        .anyMatch(each -> declaresInAnySubtype(each, visited));
    }

    private static boolean declaresInAnySubtype(Class<?> type, Set<Class<?>> visited) {
        var permitted = type.getPermittedSubclasses();
        return declares(type, visited)
                || (permitted != null && Stream.of(permitted).anyMatch(each -> declaresInAnySubtype(each, visited)));
    }

    private static Optional<Class<?>> load(String internalName, Class<?> user) {
        try {
            return Optional.of(Class.forName(internalName.replace('/', '.'), false, user.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty(); // No value can have a class that doesn't load.
        }
    }
}
