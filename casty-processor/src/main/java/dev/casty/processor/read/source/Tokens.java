package dev.casty.processor.read.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A run of Java tokens, without comments and with each string or character literal reduced to a quote. The annotation
 * processing API hides method bodies, so a reader that needs them works on the source text.
 */
public record Tokens(List<String> list) {
    private static final Set<String> PAIRS =
            Set.of("->", "::", "++", "--", "==", "!=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=");

    public static Tokens of(CharSequence source) {
        var text = source.toString();
        var tokens = new ArrayList<String>();
        for (int start = 0, end; start < text.length(); start = end) {
            end = end(text, start);
            char first = text.charAt(start);
            if (first == '"' || first == '\'') {
                tokens.add("\"");
            } else if (!Character.isWhitespace(first)
                    && !text.startsWith("//", start)
                    && !text.startsWith("/*", start)) {
                tokens.add(text.substring(start, end));
            }
        }
        return new Tokens(tokens);
    }

    private static int end(String text, int start) {
        if (text.startsWith("//", start) || text.startsWith("/*", start)) {
            var terminator = text.charAt(start + 1) == '/' ? "\n" : "*/";
            int found = text.indexOf(terminator, start + 2);
            return found < 0 ? text.length() : found + terminator.length();
        }
        char first = text.charAt(start);
        if (first == '"' || first == '\'') {
            return endOfLiteral(text, start, text.startsWith("\"\"\"", start) ? "\"\"\"" : String.valueOf(first));
        }
        int end = start + 1;
        if (!Character.isJavaIdentifierPart(first)) {
            return end < text.length() && PAIRS.contains(text.substring(start, end + 1)) ? end + 1 : end;
        }
        while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static int endOfLiteral(String text, int start, String quote) {
        int end = start + quote.length();
        while (end < text.length() && !text.startsWith(quote, end)) {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return end + quote.length();
    }

    int size() {
        return list.size();
    }

    /** Returns a token, or an empty string if the index is out of range. */
    String at(int index) {
        return index < 0 || index >= list.size() ? "" : list.get(index);
    }

    boolean is(int index, String... alternatives) {
        return List.of(alternatives).contains(at(index));
    }

    boolean isWord(int index) {
        return !at(index).isEmpty() && Character.isJavaIdentifierStart(at(index).charAt(0));
    }

    IntStream indexesOf(String token) {
        return IntStream.range(0, size()).filter(each -> at(each).equals(token));
    }

    /** Returns the index after a token or, if it is an opening bracket, after the matching closing bracket. */
    int after(int index) {
        int depth = 0;
        int next = index;
        do {
            depth += is(next, "(", "[", "{") ? 1 : is(next, ")", "]", "}") ? -1 : 0;
            next++;
        } while (depth > 0 && next < size());
        return next;
    }

    Tokens slice(int from, int to) {
        return new Tokens(list.subList(from, Math.max(from, to)));
    }
}
