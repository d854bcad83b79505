package dev.casty.processor.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A parsed type from a schema file, such as {@code int[]}, {@code Map<String,shop.Cart$Line>} or {@code ref}. JDK types
 * use their simple names. A custom codec follows an {@code @}, and a nullable Kotlin type ends with {@code ?}.
 *
 * @param text the whole type, without spaces and question marks
 * @param name the type without its arguments; {@code []} for an array
 * @param arguments the type arguments, or the element type of an array
 * @param isNullable whether it is marked as nullable. An unmarked type may have null values too
 */
public record SchemaType(String text, String name, List<SchemaType> arguments, boolean isNullable) {
    public static final String ARRAY = "[]";
    public static final String NULLABLE = "?";

    /** The reply type of a message that is only acknowledged. */
    public static final String NO_VALUE = "void";

    public SchemaType {
        arguments = List.copyOf(arguments);
    }

    /** Parses a type. Malformed text becomes a type that is equal to no valid one. */
    public static SchemaType parse(String marked) {
        boolean isNullable = marked.endsWith(NULLABLE);
        var text = isNullable ? marked.substring(0, marked.length() - NULLABLE.length()) : marked;
        var plain = text.replace(NULLABLE, "");
        if (text.endsWith(ARRAY)) {
            return new SchemaType(
                    plain, ARRAY, List.of(parse(text.substring(0, text.length() - ARRAY.length()))), isNullable);
        }
        int open = text.indexOf('<');
        if (open < 0 || !text.endsWith(">")) {
            return new SchemaType(plain, plain, List.of(), isNullable);
        }
        return new SchemaType(
                plain, text.substring(0, open), arguments(text.substring(open + 1, text.length() - 1)), isNullable);
    }

    private static List<SchemaType> arguments(String text) {
        var arguments = new ArrayList<SchemaType>();
        int depth = 0;
        int start = 0;
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            depth += letter == '<' ? 1 : letter == '>' ? -1 : 0;
            if (letter == ',' && depth == 0) {
                arguments.add(parse(text.substring(start, at)));
                start = at + 1;
            }
        }
        arguments.add(parse(text.substring(start)));
        return arguments;
    }

    /** Returns this type and all types in its arguments. */
    Stream<SchemaType> withArguments() {
        return Stream.concat(Stream.of(this), arguments.stream().flatMap(SchemaType::withArguments));
    }

    /** Returns the stable name of the type's custom codec, or an empty string. */
    public String codec() {
        int mark = text.indexOf('@');
        return arguments.isEmpty() && mark >= 0 ? text.substring(mark + 1) : "";
    }

    /** Returns the type without packages, for use in messages. */
    public String label() {
        return text.replaceAll("[\\p{L}\\p{N}_.$]*[.$](?=[\\p{L}_])", "");
    }

    /** Returns the {@link #label} of a type as the schema file spells it. */
    public static String labelOf(String type) {
        return parse(type).label();
    }
}
