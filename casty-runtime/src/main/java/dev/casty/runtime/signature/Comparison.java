package dev.casty.runtime.signature;

import dev.casty.codec.CodecException;
import dev.casty.runtime.signature.Form.Elements;
import dev.casty.runtime.signature.Form.Encoded;
import dev.casty.runtime.signature.Form.Entries;
import dev.casty.runtime.signature.Form.Parts;
import dev.casty.runtime.signature.Form.Unknown;
import dev.casty.runtime.signature.Form.Value;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a value written as one type can be read as another. It can if the new type is the same or wider, or
 * has a custom codec, which is trusted. A number that is out of range, or a removed enum constant, is only detected
 * when the value is read.
 */
final class Comparison {
    /** Numeric types can read each other's values, if the value fits. */
    private static final String NUMBERS = "BSIJFDNE";
    /** Types that are encoded as strings. */
    private static final String TEXTS = "AreT";

    /** Bounds the work for untrusted signatures. Real types are far smaller. */
    private static final int MAX_PAIRS = 20_000;

    /** The pairs that have been compared or queued, which ends the traversal of recursive types. */
    private final Set<Pair> known = new HashSet<>();
    /** A queue instead of recursion, because untrusted signatures may be nested arbitrarily deep. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private record Pair(Parts written, Parts read) {}

    private record Waiting(Pair pair, Place place) {}

    /** A position within the compared types, for error messages. */
    private record Place(String name, @Nullable Place within) {
        private static final int MAX_SHOWN = 20;

        @Override
        public String toString() {
            var text = new StringBuilder(name);
            int shown = 1;
            for (var each = within; each != null && each.within != null && shown < MAX_SHOWN; each = each.within) {
                text.append(" of ").append(each.name);
                shown++;
            }
            return text.toString();
        }
    }

    /** Compares two types and everything they contain. */
    void compare(Form written, Form read) {
        compare(written, read, new Place("it", null));
        for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            compareParts(next.pair(), next.place());
        }
    }

    private void compare(Form written, Form read, Place place) {
        if (written instanceof Unknown || read instanceof Unknown) {
            return;
        }
        boolean isReadable = switch (read) {
            case Unknown any -> true;
            case Encoded codec -> !(written instanceof Encoded) || written.equals(codec);
            case Value value -> written instanceof Value other && isReadable(other, value);
            case Elements elements -> {
                if (written instanceof Elements(var element, var isOptional)) {
                    compare(element, elements.element(), new Place("an element", place));
                    yield true;
                }
                yield isBytes(written) && elements.element() instanceof Value value && value.isIn(NUMBERS);
            }
            case Entries(var key, var value) -> {
                if (written instanceof Entries other) {
                    compare(other.key(), key, new Place("a key", place));
                    compare(other.value(), value, new Place("a value", place));
                    yield true;
                }
                yield false;
            }
            case Parts parts -> {
                if (written instanceof Parts other && other.isSealed() == parts.isSealed()) {
                    compareLater(new Pair(other, parts), place);
                    yield true;
                }
                yield false;
            }
        };
        if (!isReadable) {
            throw new CodecException(place + " was written as " + written.label() + ", but is now " + read.label());
        }
    }

    private static boolean isReadable(Value written, Value read) {
        return written.equals(read)
                || read.isIn(NUMBERS) && (written.isIn(NUMBERS) || written.letter() == 'C')
                || read.isIn(TEXTS) && written.isIn(TEXTS) && (read.letter() == 'T' || written.letter() == 'T');
    }

    private static boolean isBytes(Form written) {
        return written instanceof Value value && value.letter() == 'X';
    }

    private void compareLater(Pair pair, Place place) {
        if (known.add(pair)) {
            if (known.size() > MAX_PAIRS) {
                throw new CodecException("the types consist of more than " + MAX_PAIRS + " records");
            }
            waiting.add(new Waiting(pair, place));
        }
    }

    /** Skips components that only one side has, because they are new or are ignored when reading. */
    private void compareParts(Pair pair, Place place) {
        pair.read().byName().forEach((name, form) -> {
            var other = pair.written().byName().get(name);
            if (other != null) {
                compare(other, form, new Place(name, place));
            }
        });
    }
}
