package dev.casty.runtime.durable.signature;

import static java.util.Map.entry;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The structure of a type, as parsed from its signature. {@link Composite} has identity because types may be recursive. */
public sealed interface TypeShape {
    TypeShape UNKNOWN = new Unknown();

    /** Returns a type's name for error messages. */
    static String label(TypeShape type) {
        return switch (type) {
            case Scalar(var letter) -> Scalar.NAMES.getOrDefault(letter, "" + letter);
            case Elements(var element, var isOptional) ->
                (isOptional ? "Optional<" : "Collection<") + label(element) + ">";
            case Entries(var key, var value) -> "Map<" + label(key) + ", " + label(value) + ">";
            case Composite parts -> parts.isSealed() ? "sealed type" : "record";
            case Encoded(var codec) -> "the output of " + codec;
            case Unknown _ -> "anything";
        };
    }

    /** Whether a value may contain a ref, whose encoding depends on where the value is stored. */
    static boolean mayContainRefs(TypeShape type) {
        return mayContainRefs(type, new HashSet<>());
    }

    private static boolean mayContainRefs(TypeShape type, Set<Composite> visited) {
        return switch (type) {
            case Scalar scalar -> scalar.letter() == 'R';
            case Elements elements -> mayContainRefs(elements.element(), visited);
            case Entries entries -> mayContainRefs(entries.key(), visited) || mayContainRefs(entries.value(), visited);
            case Composite parts ->
                visited.add(parts) && parts.byName().values().stream().anyMatch(each -> mayContainRefs(each, visited));
            case Encoded _ -> true;
            case Unknown _ -> true;
        };
    }

    /** A type without a signature, which is compatible with every other. */
    record Unknown() implements TypeShape {}

    /** A type without components, identified by its letter in the signature. */
    record Scalar(char letter) implements TypeShape {
        private static final Map<Character, String> NAMES = Map.ofEntries(
                entry('Z', "boolean"),
                entry('B', "byte"),
                entry('S', "short"),
                entry('C', "char"),
                entry('I', "int"),
                entry('J', "long"),
                entry('F', "float"),
                entry('D', "double"),
                entry('T', "String"),
                entry('N', "BigInteger"),
                entry('E', "BigDecimal"),
                entry('A', "URI"),
                entry('U', "UUID"),
                entry('X', "byte[]"),
                entry('u', "Duration"),
                entry('i', "Instant"),
                entry('d', "LocalDate"),
                entry('l', "LocalDateTime"),
                entry('t', "LocalTime"),
                entry('n', "MonthDay"),
                entry('o', "OffsetDateTime"),
                entry('f', "OffsetTime"),
                entry('p', "Period"),
                entry('y', "Year"),
                entry('m', "YearMonth"),
                entry('r', "ZoneId"),
                entry('s', "ZoneOffset"),
                entry('z', "ZonedDateTime"),
                entry('e', "enum"),
                entry('R', "ref"));

        static boolean isKnown(char letter) {
            return NAMES.containsKey(letter);
        }

        boolean isIn(String letters) {
            return letters.indexOf(letter) >= 0;
        }
    }

    /** An optional, an array or a collection. */
    record Elements(TypeShape element, boolean isOptional) implements TypeShape {}

    record Entries(TypeShape key, TypeShape value) implements TypeShape {}

    /** A type that is written by a custom codec. */
    record Encoded(String codec) implements TypeShape {}

    /** A record with its components, or a sealed type with its permitted subtypes. */
    final class Composite implements TypeShape {
        private final boolean isSealed;
        private final Map<String, TypeShape> byName = new LinkedHashMap<>();
        private final Map<Mark, Set<String>> marked = new EnumMap<>(Mark.class);

        Composite(boolean isSealed) {
            this.isSealed = isSealed;
        }

        public boolean isSealed() {
            return isSealed;
        }

        /** Returns the components or the permitted subtypes. */
        public Map<String, TypeShape> byName() {
            return byName;
        }

        /**
         * Returns the type of a part, or null if there is none. Generated codecs read a subtype's simple name as the only
         * subtype whose qualified name ends with it.
         */
        public @Nullable TypeShape find(String name) {
            var exact = byName.get(name);
            if (exact != null || !isSealed) {
                return exact;
            }
            var qualified = byName.keySet().stream()
                    .filter(each -> each.endsWith("." + name) || each.endsWith("$" + name))
                    .toList();
            return qualified.size() == 1 ? byName.get(qualified.getFirst()) : null;
        }

        /** Returns whether a component or permitted subtype has a mark. */
        public boolean is(String name, Mark mark) {
            return marked.getOrDefault(mark, Set.of()).contains(name);
        }

        void mark(String name, Mark mark) {
            marked.computeIfAbsent(mark, _ -> new HashSet<>()).add(name);
        }
    }
}
