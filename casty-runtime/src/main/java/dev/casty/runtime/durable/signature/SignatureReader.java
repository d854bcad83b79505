package dev.casty.runtime.durable.signature;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Encoded;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import dev.casty.runtime.durable.signature.TypeShape.Unknown;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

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
            case '#' -> composite(name(';'));
            case '"' -> new Encoded(name('"'));
            default -> value(letter);
        };
        depth--;
        return shape;
    }

    /** Reads a type and the marks that follow it. */
    MarkedType readWithMarks() {
        var shape = read();
        var marks = EnumSet.noneOf(Mark.class);
        boolean hasMarks = position < text.length() && text.charAt(position) == Signatures.MARKS;
        if (hasMarks) {
            readMarks((mark, target) -> apply(mark, target, marks));
        }
        return new MarkedType(shape, hasMarks, marks);
    }

    /** Returns the index after the marks that start here. */
    int skipMarks() {
        readMarks((mark, target) -> {});
        return position;
    }

    private void readMarks(BiConsumer<Mark, String> action) {
        if (next() != Signatures.MARKS) {
            throw malformed();
        }
        while (position < text.length() && text.charAt(position) != Signatures.MARKS) {
            var mark = Mark.of(next());
            var target = name(':');
            if (mark != null) {
                action.accept(mark, target);
            }
        }
    }

    private void apply(Mark mark, String target, Set<Mark> ofValue) {
        int dot = target.indexOf('.');
        if (target.isEmpty()) {
            ofValue.add(mark);
        } else if (dot > 0) {
            composite(target.substring(0, dot)).mark(target.substring(dot + 1), mark);
        } else {
            throw malformed();
        }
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

    private Composite composite(String digits) {
        int number = 0;
        for (int i = 0; i < digits.length(); i++) {
            char digit = digits.charAt(i);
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
