package dev.casty.runtime.durable.signature;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Encoded;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import dev.casty.runtime.durable.signature.TypeShape.Unknown;
import java.util.ArrayList;
import java.util.List;

/** Parses one type signature from a string, which may be untrusted. */
final class SignatureReader {
    /** Several times deeper than values can be nested. */
    private static final int MAX_DEPTH = 200;

    private final String text;
    private final List<Composite> composites = new ArrayList<>();
    private int position;
    private int depth;

    SignatureReader(String text, int start) {
        this.text = text;
        position = start;
    }

    /** Returns the index after the last character that was read. */
    int end() {
        return position;
    }

    TypeShape read() {
        if (++depth > MAX_DEPTH) {
            throw malformed();
        }
        char letter = next();
        var shape = switch (letter) {
            case '.' -> new Unknown();
            case '[' -> new Elements(read(), false);
            case '?' -> new Elements(read(), true);
            case '{' -> new Entries(read(), read());
            case '(' -> parts(new Composite(false), ')');
            case '<' -> parts(new Composite(true), '>');
            case '#' -> backReference();
            case '"' -> new Encoded(name('"'));
            default -> value(letter);
        };
        depth--;
        return shape;
    }

    private char next() {
        if (position >= text.length()) {
            throw malformed();
        }
        return text.charAt(position++);
    }

    private TypeShape value(char letter) {
        if (!Scalar.isKnown(letter)) {
            throw malformed();
        }
        return new Scalar(letter);
    }

    private Composite parts(Composite parts, char terminator) {
        composites.add(parts);
        while (next() != terminator) {
            position--;
            parts.byName().put(name(':'), read());
        }
        return parts;
    }

    private Composite backReference() {
        int number = 0;
        for (char digit = next(); digit != ';'; digit = next()) {
            number = 10 * number + digit - '0';
            if (digit < '0' || digit > '9' || number >= composites.size()) {
                throw malformed();
            }
        }
        if (composites.isEmpty()) {
            throw malformed();
        }
        return composites.get(number);
    }

    private String name(char terminator) {
        var name = new StringBuilder();
        for (char letter = next(); letter != terminator; letter = next()) {
            name.append(letter == '\\' ? next() : letter);
        }
        return name.toString();
    }

    private CodecException malformed() {
        return new CodecException(
                "expected the signature of a type, found something else at char " + position + " of " + text.length());
    }
}
