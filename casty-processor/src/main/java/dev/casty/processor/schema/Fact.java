package dev.casty.processor.schema;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a schema file, such as {@code shop.Cart$Line has quantity: int}.
 *
 * @param subject an actor's stable name, or a type's binary name with its type arguments
 * @param verb the relation between the subject and its part
 * @param name the stable name of the part; empty if the verb takes only a type
 * @param type the type of the part, in the syntax of {@link SchemaType}; empty if the verb takes only a name
 */
public record Fact(String subject, Verb verb, String name, String type) implements Comparable<Fact> {
    private static final Pattern LINE = Pattern.compile("(\\S+) ([a-z]+) (\\S.*)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9A-F]{4})");
    private static final String NUMBER = "[1-9][0-9]{0,8}";
    private static final String OF_TYPE = ": ";
    /** The placeholder for a subject without parts, such as a record without components. */
    private static final String NOTHING = "nothing";

    /** Returns the fact that a subject has no parts of this kind. */
    static Fact nothing(String subject, Verb verb) {
        return new Fact(subject, verb, NOTHING, "");
    }

    /** Returns whether this fact states that there are no parts. */
    public boolean isNothing() {
        return name.equals(NOTHING) && type.isEmpty() && verb != Verb.IS;
    }

    /** Parses a line, or returns empty if it is malformed. */
    static Optional<Fact> parse(String line) {
        var matcher = LINE.matcher(line);
        return matcher.matches()
                ? Verb.of(matcher.group(2))
                        .flatMap(verb -> parse(matcher.group(1), verb, matcher.group(3)))
                        .filter(Fact::isWellFormed)
                : Optional.empty();
    }

    private boolean isWellFormed() {
        return switch (verb) {
            case VERSION -> type.matches(NUMBER);
            case HAD -> name.matches("v" + NUMBER) && parse(type).isPresent();
            case ROUTES -> isNothing() || SchemaRoute.isWellFormed(type);
            default -> true;
        };
    }

    private static Optional<Fact> parse(String subject, Verb verb, String rest) {
        if (verb.isUnnamed()) {
            return Optional.of(new Fact(subject, verb, "", rest));
        }
        int end = rest.indexOf(OF_TYPE);
        var fact = end < 0
                ? new Fact(subject, verb, rest, "")
                : new Fact(subject, verb, rest.substring(0, end), rest.substring(end + OF_TYPE.length()));
        return fact.type.isEmpty() == (verb == Verb.IS || fact.isNothing()) ? Optional.of(fact) : Optional.empty();
    }

    /** Escapes the characters of a user-defined name that could be mistaken for separators. */
    public static String escaped(String name) {
        return name.chars()
                .mapToObj(each -> Character.isJavaIdentifierPart(each) || each == '.' || each == '-'
                        ? String.valueOf((char) each)
                        : String.format("\\u%04X", each))
                .collect(Collectors.joining());
    }

    /** Reverses {@link #escaped}. */
    public static String unescaped(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(each -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(each.group(1), 16))));
    }

    /** Returns the types in this line, including type arguments. An archived line mentions none. */
    public Stream<SchemaType> mentionedTypes() {
        var types = switch (verb) {
            case HAD, VERSION, RUNS, CALLS, ROUTES, SCHEDULES, WAIVES -> Stream.<String>empty();
            case NEEDS ->
                Stream.of(type.replaceAll("^\\(|\\)$", "").split(", ")).map(each -> each.replaceFirst(".*: ", ""));
            default -> Stream.of(type);
        };
        return types.filter(each -> !each.isEmpty()).map(SchemaType::parse).flatMap(SchemaType::withArguments);
    }

    @Override
    public int compareTo(Fact other) {
        return Comparator.comparing(Fact::toString).compare(this, other);
    }

    @Override
    public String toString() {
        return subject + " " + verb + " " + name + (name.isEmpty() || type.isEmpty() ? "" : OF_TYPE) + type;
    }
}
