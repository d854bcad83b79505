package dev.casty.processor.model.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Classifies the JDK types that have built-in codecs: value types, collections, maps and {@code Optional}. */
public final class JdkTypes {
    private static final Set<ClassName> VALUES = Stream.of(
                    names(
                            "java.lang",
                            "Boolean",
                            "Byte",
                            "Short",
                            "Character",
                            "Integer",
                            "Long",
                            "Float",
                            "Double",
                            "String"),
                    names("java.math", "BigDecimal", "BigInteger"),
                    names("java.net", "URI"),
                    names("java.util", "UUID", "OptionalInt", "OptionalLong", "OptionalDouble"),
                    names(
                            "java.time",
                            "Duration",
                            "Instant",
                            "LocalDate",
                            "LocalDateTime",
                            "LocalTime",
                            "MonthDay",
                            "OffsetDateTime",
                            "OffsetTime",
                            "Period",
                            "Year",
                            "YearMonth",
                            "ZoneId",
                            "ZoneOffset",
                            "ZonedDateTime"))
            .flatMap(each -> each)
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<ClassName> COLLECTIONS = names(
                    "java.util",
                    "Collection",
                    "SequencedCollection",
                    "List",
                    "ArrayList",
                    "LinkedList",
                    "Set",
                    "SequencedSet",
                    "SortedSet",
                    "NavigableSet",
                    "HashSet",
                    "LinkedHashSet",
                    "TreeSet",
                    "EnumSet",
                    "Queue",
                    "Deque",
                    "ArrayDeque",
                    "PriorityQueue")
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<ClassName> MAPS = names(
                    "java.util",
                    "Map",
                    "SequencedMap",
                    "SortedMap",
                    "NavigableMap",
                    "HashMap",
                    "LinkedHashMap",
                    "TreeMap",
                    "EnumMap")
            .collect(Collectors.toUnmodifiableSet());

    private static final ClassName MAP = ClassName.get("java.util", "Map");
    private static final ClassName LIST = ClassName.get("java.util", "List");
    private static final ClassName SET = ClassName.get("java.util", "Set");
    private static final ClassName DEQUE = ClassName.get("java.util", "Deque");
    public static final ClassName COLLECTION = ClassName.get("java.util", "Collection");
    private static final ClassName OPTIONAL = ClassName.get("java.util", "Optional");

    private JdkTypes() {}

    /** Returns whether the type is a value type, which contains no other types that need checking. */
    public static boolean isValue(ClassName name) {
        return VALUES.contains(name);
    }

    /** Returns whether the type has a built-in codec. */
    public static boolean hasCodec(ClassName name) {
        return isValue(name) || isContainer(name);
    }

    /** Returns whether the type is a collection or map. A final field can hold one, because recovery can refill it. */
    public static boolean isCollection(TypeName type) {
        var erased = TypeNames.erased(type);
        return erased instanceof ClassName name && (COLLECTIONS.contains(name) || MAPS.contains(name));
    }

    /** Returns whether the type holds values of its type arguments. */
    public static boolean isContainer(ClassName name) {
        return COLLECTIONS.contains(name) || MAPS.contains(name) || name.equals(OPTIONAL);
    }

    /** Returns whether a variable of this type can have a comparator that its codec doesn't store. */
    public static boolean mayNeedComparator(ClassName name) {
        return isCollection(name) && name.simpleName().matches("(Sorted|Navigable|Tree)(Map|Set)|(Priority)?Queue");
    }

    public static boolean isMap(ClassName name) {
        return MAPS.contains(name);
    }

    /** Returns whether a collection or map of this type has an order that its user has chosen. */
    public static boolean isOrdered(ClassName name) {
        return isCollection(name) && name.simpleName().matches(".*(List|Deque)|Queue|(Linked|Sequenced).*");
    }

    /** Returns whether the type is a map or a set, which identify their entries by key. */
    public static boolean isKeyed(ClassName name) {
        return trackedAs(name)
                .filter(each -> each.equals(MAP) || each.equals(SET))
                .isPresent();
    }

    /** Returns the interface that names the recorder's method for a collection or map; empty for any other type. */
    public static Optional<ClassName> trackedAs(ClassName name) {
        return !isCollection(name)
                ? Optional.empty()
                : Stream.of(MAP, LIST, SET, DEQUE)
                        .filter(each -> name.simpleName().endsWith(each.simpleName()))
                        .findFirst()
                        .or(() -> Optional.of(COLLECTION));
    }

    /** Returns whether a field of this type can hold one of the wrappers that track edits. */
    public static boolean isWrappable(ClassName name) {
        return isCollection(name) && name.simpleName().matches("Map|List|Set|Deque|Queue|(Sequenced)?Collection");
    }

    public static boolean isOptional(ClassName name) {
        return OPTIONAL.equals(name);
    }

    private static Stream<ClassName> names(String packageName, String... simpleNames) {
        return Stream.of(simpleNames).map(each -> ClassName.get(packageName, each));
    }
}
