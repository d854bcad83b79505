package dev.casty.journal.tool.console;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats strings and numbers for the terminal. It escapes unprintable characters, so that text from a journal can't
 * control the terminal or disguise itself.
 */
public final class Text {
    private Text() {}

    /** Escapes the unprintable characters in a name. */
    public static String printable(@Nullable Object name) {
        var out = new StringBuilder();
        String.valueOf(name).codePoints().forEach(each -> append(out, each));
        return out.toString();
    }

    /** Returns a hint if an argument was garbled by the locale's encoding, or else an empty string. */
    public static String localeHint(String word) {
        return word.indexOf('\uFFFD') < 0
                ? ""
                : ". The name has characters that this shell's locale can't represent; set LC_ALL=C.UTF-8";
    }

    /** Quotes a string as in JSON. */
    public static String quoted(String value) {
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

    private static void append(StringBuilder out, int codePoint) {
        if (isPrintable(codePoint)) {
            out.appendCodePoint(codePoint);
        } else {
            for (char each : Character.toChars(codePoint)) {
                out.append("\\u").append("%04x".formatted((int) each));
            }
        }
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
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
    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Formats a count, followed by the singular or the plural. */
    public static String count(long count, String singular, String plural) {
        return number(count) + " " + (count == 1 ? singular : plural);
    }

    public static String bytes(long count) {
        return count(count, "byte", "bytes");
    }
}
