package dev.casty.runtime.durable.signature;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Encoded;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import dev.casty.runtime.durable.signature.TypeShape.Unknown;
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
final class CompatibilityCheck {
    /** Numeric types can read each other's values, if the value fits. */
    private static final String NUMBERS = "BSIJFDNE";
    /** Types that are encoded as strings. */
    private static final String STRINGS = "AreT";

    /** Bounds the work for untrusted signatures. Real types are far smaller. */
    private static final int MAX_PAIRS = 20_000;

    /** The pairs that have been compared or queued, which ends the traversal of recursive types. */
    private final Set<Pair> visited = new HashSet<>();
    /** A queue instead of recursion, because untrusted signatures may be nested arbitrarily deep. */
    private final Queue<QueuedPair> queue = new ArrayDeque<>();

    private record Pair(Composite written, Composite read) {}

    private record QueuedPair(Pair pair, Location location) {}

    /** A position within the compared types, for error messages. */
    private record Location(String name, @Nullable Location parent) {
        private static final int MAX_SHOWN = 20;

        @Override
        public String toString() {
            var text = new StringBuilder(name);
            int shown = 1;
            for (var each = parent; each != null && each.parent != null && shown < MAX_SHOWN; each = each.parent) {
                text.append(" of ").append(each.name);
                shown++;
            }
            return text.toString();
        }
    }

    /** Compares two types and everything they contain. */
    void compare(TypeShape written, TypeShape read) {
        compare(written, read, new Location("it", null));
        for (var next = queue.poll(); next != null; next = queue.poll()) {
            compareParts(next.pair(), next.location());
        }
    }

    private void compare(TypeShape written, TypeShape read, Location location) {
        if (written instanceof Elements before && read instanceof Elements now) {
            compare(before.element(), now.element(), new Location("an element", location));
        } else if (written instanceof Entries before && read instanceof Entries now) {
            compare(before.key(), now.key(), new Location("a key", location));
            compare(before.value(), now.value(), new Location("a value", location));
        } else if (written instanceof Composite before
                && read instanceof Composite now
                && before.isSealed() == now.isSealed()) {
            compareLater(new Pair(before, now), location);
        } else if (!(written instanceof Unknown) && !isReadableAsWhole(written, read)) {
            throw new CodecException(
                    location + " was written as " + TypeShape.label(written) + ", but is now " + TypeShape.label(read));
        }
    }

    /** Compares two types that have no corresponding parts. */
    private static boolean isReadableAsWhole(TypeShape written, TypeShape read) {
        return switch (read) {
            case Unknown _ -> true;
            case Encoded codec -> !(written instanceof Encoded) || written.equals(codec);
            case Scalar value -> written instanceof Scalar other && isReadable(other, value);
            case Elements elements ->
                isBytes(written) && elements.element() instanceof Scalar value && value.isIn(NUMBERS);
            case Entries _ -> false;
            case Composite _ -> false;
        };
    }

    private static boolean isReadable(Scalar written, Scalar read) {
        return written.equals(read)
                || (read.isIn(NUMBERS) && (written.isIn(NUMBERS) || written.letter() == 'C'))
                || (read.isIn(STRINGS) && written.isIn(STRINGS) && (read.letter() == 'T' || written.letter() == 'T'));
    }

    private static boolean isBytes(TypeShape written) {
        return written instanceof Scalar value && value.letter() == 'X';
    }

    private void compareLater(Pair pair, Location location) {
        if (visited.add(pair)) {
            if (visited.size() > MAX_PAIRS) {
                throw new CodecException("the types consist of more than " + MAX_PAIRS + " records");
            }
            queue.add(new QueuedPair(pair, location));
        }
    }

    /** Skips components that only one side has, because they are new or are ignored when reading. */
    private void compareParts(Pair pair, Location location) {
        pair.written().byName().forEach((name, shape) -> {
            var other = pair.read().find(name);
            if (other != null) {
                compare(shape, other, new Location(name, location));
            }
        });
    }
}
