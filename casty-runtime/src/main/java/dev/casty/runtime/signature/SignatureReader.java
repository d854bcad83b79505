package dev.casty.runtime.signature;

import dev.casty.codec.CodecException;
import dev.casty.runtime.signature.Form.Elements;
import dev.casty.runtime.signature.Form.Encoded;
import dev.casty.runtime.signature.Form.Entries;
import dev.casty.runtime.signature.Form.Parts;
import dev.casty.runtime.signature.Form.Unknown;
import dev.casty.runtime.signature.Form.Value;
import java.util.ArrayList;
import java.util.List;

/** Parses one type signature from a string, which may be untrusted. */
final class SignatureReader {
    /** Several times deeper than values can be nested. */
    private static final int MAX_DEPTH = 200;

    private final String text;
    private final List<Parts> begun = new ArrayList<>();
    private int at;
    private int depth;

    SignatureReader(String text, int start) {
        this.text = text;
        at = start;
    }

    /** Returns the index after the last character that was read. */
    int end() {
        return at;
    }

    Form read() {
        if (++depth > MAX_DEPTH) {
            throw malformed();
        }
        char letter = next();
        var form = switch (letter) {
            case '.' -> new Unknown();
            case '[' -> new Elements(read(), false);
            case '?' -> new Elements(read(), true);
            case '{' -> new Entries(read(), read());
            case '(' -> parts(new Parts(false), ')');
            case '<' -> parts(new Parts(true), '>');
            case '#' -> again();
            case '"' -> new Encoded(name('"'));
            default -> value(letter);
        };
        depth--;
        return form;
    }

    private char next() {
        if (at >= text.length()) {
            throw malformed();
        }
        return text.charAt(at++);
    }

    private Form value(char letter) {
        if (!Value.isKnown(letter)) {
            throw malformed();
        }
        return new Value(letter);
    }

    private Parts parts(Parts parts, char last) {
        begun.add(parts);
        while (next() != last) {
            at--;
            parts.byName().put(name(':'), read());
        }
        return parts;
    }

    private Parts again() {
        int number = 0;
        for (char digit = next(); digit != ';'; digit = next()) {
            number = 10 * number + digit - '0';
            if (digit < '0' || digit > '9' || number >= begun.size()) {
                throw malformed();
            }
        }
        if (begun.isEmpty()) {
            throw malformed();
        }
        return begun.get(number);
    }

    private String name(char last) {
        var name = new StringBuilder();
        for (char letter = next(); letter != last; letter = next()) {
            name.append(letter == '\\' ? next() : letter);
        }
        return name.toString();
    }

    private CodecException malformed() {
        return new CodecException(
                "expected the signature of a type, found something else at char " + at + " of " + text.length());
    }
}
