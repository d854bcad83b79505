package dev.casty.processor.read.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A run of Java tokens, without comments and with each string or character literal reduced to a quote. The annotation
 * processing API hides method bodies, so a reader that needs them works on the source text.
 */
public record Tokens(List<String> list) {
    public static final Tokens NONE = new Tokens(List.of());

    private static final Set<String> PAIRS =
            Set.of("->", "::", "++", "--", "==", "!=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=");
    private static final String[] TYPE_SYMBOLS = {"<", ">", ",", ".", "?", "[", "]", "@"};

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

    public int size() {
        return list.size();
    }

    /** Returns a token, or an empty string if the index is out of range. */
    public String at(int index) {
        return index < 0 || index >= list.size() ? "" : list.get(index);
    }

    public boolean is(int index, String... alternatives) {
        return List.of(alternatives).contains(at(index));
    }

    public boolean isWord(int index) {
        return !at(index).isEmpty() && Character.isJavaIdentifierStart(at(index).charAt(0));
    }

    public IntStream indexesOf(String token) {
        return IntStream.range(0, size()).filter(each -> at(each).equals(token));
    }

    /** Returns the index after a token or, if it is an opening bracket, after the matching closing bracket. */
    public int after(int index) {
        int depth = 0;
        int next = index;
        do {
            depth += is(next, "(", "[", "{") ? 1 : is(next, ")", "]", "}") ? -1 : 0;
            next++;
        } while (depth > 0 && next < size());
        return next;
    }

    /** Returns the index after the statement that starts at an index. */
    public int afterStatement(int start) {
        if (is(start, "if", "for", "while", "switch", "synchronized", "catch")) {
            int end = afterStatement(after(start + 1));
            return is(start, "if") && is(end, "else") ? afterStatement(end + 1) : end;
        } else if (is(start, "try")) {
            int end = afterStatement(is(start + 1, "(") ? after(start + 1) : start + 1);
            while (is(end, "catch", "finally")) {
                end = afterStatement(is(end, "catch") ? end : end + 1);
            }
            return end;
        }
        return Math.min(
                size(), is(start, "{") ? after(start) : start + from(start).find(";") + 1);
    }

    /** Returns whether an index is at the start of a statement, or of the initializer of an unnamed variable. */
    public boolean discardsValueAt(int start) {
        return start == 0 || is(start - 1, ";", "{", "}", ")", "else") || (is(start - 2, "_") && is(start - 1, "="));
    }

    public Tokens slice(int from, int to) {
        return new Tokens(list.subList(from, Math.max(from, to)));
    }

    /**
     * Returns whether there is a string or character literal, which means that equal tokens may differ in the source.
     */
    public boolean hasLiteralText() {
        return list.contains("\"");
    }

    public Tokens prefixedWith(String token) {
        return new Tokens(Stream.concat(Stream.of(token), list.stream()).toList());
    }

    /** Returns the tokens from an index to the end. */
    public Tokens from(int index) {
        return slice(Math.min(index, size()), size());
    }

    /** Returns the tokens between an opening bracket and its closing bracket. */
    public Tokens inside(int open) {
        return slice(open + 1, after(open) - 1);
    }

    /** Returns the index of the first of these tokens that is outside all brackets, or the size if there is none. */
    public int find(String... alternatives) {
        int index = 0;
        while (index < size() && !is(index, alternatives)) {
            index = after(index);
        }
        return index;
    }

    /** Splits a list of arguments, parameters or declarators, whose type arguments must have been removed. */
    public List<Tokens> splitAtCommas() {
        var parts = new ArrayList<Tokens>();
        for (var rest = this; rest.size() > 0; ) {
            int comma = rest.find(",");
            parts.add(rest.slice(0, comma));
            rest = rest.from(comma + 1);
        }
        return parts;
    }

    /** Removes annotations, type arguments, and the class name in {@code Cart.this}. */
    public Tokens simplified() {
        return new Tokens(keptBySimplifying().stream().map(this::at).toList());
    }

    /** Returns the indexes of the tokens that {@link #simplified} keeps. */
    public List<Integer> keptBySimplifying() {
        var kept = new ArrayList<Integer>();
        for (int index = 0; index < size(); ) {
            int next = afterDecoration(index);
            if (next == index) {
                kept.add(next++);
            }
            index = next;
        }
        return kept;
    }

    private int afterDecoration(int index) {
        if (is(index, "@") && !is(index + 1, "interface")) {
            return afterAnnotation(index);
        }
        if (isWord(index) && is(index + 1, ".") && is(index + 2, "this")) {
            return index + 2;
        }
        for (int end = index, depth = 0; is(index, "<") && (isWord(end) || is(end, TYPE_SYMBOLS)); end++) {
            depth += is(end, "<") ? 1 : is(end, ">") ? -1 : 0;
            if (depth == 0) {
                return end + 1;
            }
        }
        return index;
    }

    /** Returns whether a token closes a list of type arguments, as opposed to being a comparison. */
    boolean endsTypeArguments(int index) {
        for (int start = index - 1; is(index, ">") && (isWord(start) || is(start, TYPE_SYMBOLS)); start--) {
            if (is(start, "<") && afterDecoration(start) == index + 1) {
                return true;
            }
        }
        return false;
    }

    /** Returns the index after the annotation that starts at this index. */
    int afterAnnotation(int index) {
        int end = index + 2;
        while (is(end, ".")) {
            end += 2;
        }
        return is(end, "(") ? after(end) : end;
    }
}
