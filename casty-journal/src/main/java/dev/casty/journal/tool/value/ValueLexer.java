package dev.casty.journal.tool.value;

import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;

/** The lexer for {@link ValueParser}. Its syntax errors include the line and column. */
final class ValueLexer {
    private final String text;
    private int at;
    /** The start of the last word or string. */
    private int start;

    ValueLexer(String text) {
        this.text = text;
    }

    /** Skips whitespace and returns the next character without consuming it, or 0 at the end. */
    char peek() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : 0;
    }

    boolean isAtEnd() {
        peek();
        return at == text.length();
    }

    /** Consumes the next character if it is {@code wanted}. */
    boolean accept(char wanted) {
        if (peek() != wanted) {
            return false;
        }
        at++;
        return true;
    }

    void require(char wanted, String expectation) {
        if (!accept(wanted)) {
            throw expected(expectation);
        }
    }

    /** Reads a keyword or a number. Returns an empty string if there is neither. */
    String word() {
        peek();
        start = at;
        while (at < text.length()
                && (Character.isLetterOrDigit(text.charAt(at)) || "+-.".indexOf(text.charAt(at)) >= 0)) {
            at++;
        }
        return text.substring(start, at);
    }

    /** Reads the text between single quotes, which must start at the current position. */
    String quotedHex() {
        int end = at < text.length() && text.charAt(at) == '\'' ? text.indexOf('\'', at + 1) : -1;
        if (end < 0) {
            throw invalidToken("binary data as in h'00ff'");
        }
        var hex = text.substring(at + 1, end);
        at = end + 1;
        return hex;
    }

    /** Reads a JSON string. */
    String string() {
        require('"', "a string");
        start = at - 1;
        var string = new StringBuilder();
        while (at < text.length()) {
            char each = text.charAt(at++);
            if (each == '"') {
                return string.toString();
            } else if (each < ' ') {
                break;
            }
            string.append(each == '\\' ? escaped() : each);
        }
        throw invalidToken("a string that ends with \" on the same line");
    }

    private char escaped() {
        char kind = at < text.length() ? text.charAt(at++) : 0;
        return switch (kind) {
            case '"', '\\', '/' -> kind;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> {
                at += 4;
                if (at > text.length() || !text.substring(at - 4, at).matches("[0-9a-fA-F]{4}")) {
                    throw invalidToken("four hexadecimal digits after \\u");
                }
                yield (char) Integer.parseInt(text.substring(at - 4, at), 16);
            }
            default -> throw invalidToken("one of \\\" \\\\ \\/ \\b \\f \\n \\r \\t \\u0000 in a string");
        };
    }

    /** Returns an error about the next character. */
    UsageException expected(String what) {
        char found = peek();
        return exception(at, what, found == 0 ? "the end" : "'" + found + "'");
    }

    /** Returns an error about the last word or string. */
    UsageException invalidToken(String what) {
        int end = Math.min(text.length(), Math.max(start + 1, Math.min(at, start + 20)));
        return exception(start, what, start >= text.length() ? "the end" : text.substring(start, end));
    }

    private UsageException exception(int offset, String expected, String found) {
        var before = text.substring(0, offset);
        long line = before.chars().filter(each -> each == '\n').count() + 1;
        return new UsageException("line " + line + ", column " + (offset - before.lastIndexOf('\n')) + ": expected "
                + expected + "; found " + Text.printable(found));
    }
}
