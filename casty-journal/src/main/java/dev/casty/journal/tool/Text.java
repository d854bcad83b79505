package dev.casty.journal.tool;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats strings and numbers for the terminal. It escapes unprintable characters, so that text from a journal can't
 * control the terminal or disguise itself.
 */
final class Text {
    private Text() {}

    /** Escapes the unprintable characters in a name. */
    static String printable(@Nullable String name) {
        var out = new StringBuilder();
        String.valueOf(name).codePoints().forEach(each -> append(out, each));
        return out.toString();
    }

    /** Returns a hint if an argument was garbled by the locale's encoding, or else an empty string. */
    static String mangled(String word) {
        return word.indexOf('\uFFFD') < 0
                ? ""
                : ". The name has characters that this shell's locale can't represent; set LC_ALL=C.UTF-8";
    }

    /** Quotes a string as in JSON. */
    static String quoted(String value) {
        var out = new StringBuilder("\"");
        value.codePoints().forEach(each -> {
            switch (each) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> append(out, each);
            }
        });
        return out.append('"').toString();
    }

    private static void append(StringBuilder out, int point) {
        if (isPrinted(point)) {
            out.appendCodePoint(point);
        } else {
            for (char each : Character.toChars(point)) {
                out.append("\\u").append("%04x".formatted((int) each));
            }
        }
    }

    private static boolean isPrinted(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** Formats a number with thousands separators. */
    static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Formats a count, followed by the singular or the plural. */
    static String count(long count, String one, String several) {
        return number(count) + " " + (count == 1 ? one : several);
    }

    static String bytes(long count) {
        return count(count, "byte", "bytes");
    }
}
