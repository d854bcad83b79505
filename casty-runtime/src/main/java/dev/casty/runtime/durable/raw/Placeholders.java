package dev.casty.runtime.durable.raw;

import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads an erased value that its classes reject as it is: a constructor doesn't accept null, or the elements of a set
 * have become equal. Its erased components then get placeholders. This happens on reading, because the release that
 * erases a value may not have its classes.
 */
public final class Placeholders {
    /** Ends the placeholder of a recursive record. */
    private static final int MAX_DEPTH = 4;

    private static final int UUID_BYTES = 16;

    /** The last one passes a constructor's check for an email address. */
    private static final List<String> TEXTS = List.of("", "erased%s", "erased%s@erased.invalid");

    private final boolean separatesEquals;
    private final String text;
    private int lastNumber;
    private boolean hasEqualKeys;

    private Placeholders(boolean separatesEquals, String text) {
        this.separatesEquals = separatesEquals;
        this.text = text;
    }

    /** Decodes a value. If it has been erased and is rejected, tries empty placeholders, distinct ones, and then texts. */
    public static <T> T read(byte[] value, String stored, String current, Function<byte[], T> decoder) {
        if (!Signatures.isErased(stored)) {
            return decoder.apply(value);
        }
        var types = TypePair.parse(stored, current);
        var erased = RawValue.parse(value);
        var empty = new Placeholders(false, "");
        var filled = empty.fill(types, erased, 0);
        // A map's codec would accept equal keys, and keep only the last of their values.
        var candidates =
                new ArrayList<Supplier<RawValue>>(empty.hasEqualKeys ? List.of() : List.of(() -> erased, () -> filled));
        TEXTS.forEach(text -> candidates.add(() -> new Placeholders(true, text).fill(types, erased, 0)));
        RuntimeException first = null;
        for (var each : candidates) {
            try {
                return decoder.apply(each.get().toBytes());
            } catch (RuntimeException rejected) { // by a codec, or by a constructor
                first = first == null ? rejected : first;
            }
        }
        throw Objects.requireNonNull(first, "first");
    }

    /** The number makes the placeholders distinct; with 0 they are empty. */
    private RawValue fill(TypePair type, RawValue value, int number) {
        if (!type.hasParts(value)) {
            return type.hasElements(value) ? fillElements(type, value, number) : value;
        }
        var parts = value.parts();
        parts.replaceAll((name, part) -> fill(type.part(name), part, number));
        if (type.stored() instanceof Composite record && !record.isSealed()) {
            record.byName().forEach((name, shape) -> {
                if (type.is(name, Mark.SENSITIVE)) {
                    parts.putIfAbsent(name, placeholder(shape, number, 0));
                }
            });
        }
        return RawValue.ofParts(parts);
    }

    private RawValue fillElements(TypePair type, RawValue value, int number) {
        var seen = new HashSet<ByteBuffer>();
        var children = new ArrayList<RawValue>();
        for (var each : value.children()) {
            var child = type.child(children.size());
            var filled = fill(child, each, number);
            boolean isKey = type.stored() instanceof TypeShape.Elements || children.size() % 2 == 0;
            boolean collides = isKey && !seen.add(filled.toBuffer());
            hasEqualKeys |= collides && type.stored() instanceof TypeShape.Entries;
            children.add(collides && separatesEquals ? fill(child, each, ++lastNumber) : filled);
        }
        return value.with(children);
    }

    private RawValue placeholder(TypeShape type, int number, int depth) {
        return switch (type) {
            case TypeShape.Scalar scalar -> scalar(scalar.letter(), number);
            case TypeShape.Elements elements
            when number > 0 && depth < MAX_DEPTH ->
                RawValue.of(out -> {
                    out.packArrayHeader(1);
                    placeholder(elements.element(), number, depth + 1).writeTo(out);
                });
            case TypeShape.Elements _ -> RawValue.of(out -> out.packArrayHeader(0));
            case TypeShape.Entries _ -> RawValue.of(out -> out.packMapHeader(0));
            case Composite record
            when !record.isSealed() && depth < MAX_DEPTH -> {
                var parts = new LinkedHashMap<String, RawValue>();
                record.byName().forEach((name, shape) -> parts.put(name, placeholder(shape, number, depth + 1)));
                yield RawValue.ofParts(parts);
            }
            default -> RawValue.NIL;
        };
    }

    private RawValue scalar(char letter, int number) {
        return RawValue.of(out -> {
            switch (letter) {
                case 'T', 'A' -> out.packString(text(number));
                case 'Z' -> out.packBoolean(number > 0);
                case 'B', 'S', 'C', 'I', 'J', 'F', 'D', 'N', 'E', 'd', 't', 'y' -> out.packInt(number);
                case 'X' -> out.packBinary(number == 0 ? new byte[0] : bytes(number));
                case 'U' -> out.packBinary(bytes(number));
                case 'i', 'u', 'l' -> {
                    out.packArrayHeader(2);
                    out.packInt(number);
                    out.packInt(0);
                }
                default -> out.packNil();
            }
        });
    }

    private String text(int number) {
        return number == 0 ? text.formatted("") : (text.isEmpty() ? TEXTS.get(1) : text).formatted("-" + number);
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(UUID_BYTES).putInt(number).array();
    }
}
