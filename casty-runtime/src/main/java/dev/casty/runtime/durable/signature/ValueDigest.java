package dev.casty.runtime.durable.signature;

import dev.casty.codec.Unpacker;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Renders an encoded value as a string that is the same for values with the same meaning. It ignores the order of
 * unordered collections, the scale of a {@code BigDecimal}, and the rounding errors of floating-point
 * arithmetic, so that 0.1 + 0.2 euros survive a conversion to cents.
 */
public final class ValueDigest extends ValueWalker<String> {
    private static final MathContext DOUBLE_DIGITS = new MathContext(12);
    private static final MathContext FLOAT_DIGITS = new MathContext(6);

    /** Compared by identity, because a list and a set of the same elements have equal shapes. */
    private final Set<TypeShape> ordered = Collections.newSetFromMap(new IdentityHashMap<>());

    private ValueDigest(Unpacker in) {
        super(in, Integer.MAX_VALUE);
    }

    /** Reads a value whose collections are ordered as {@code orders} says. */
    public static String of(Unpacker in, String signature, String orders) {
        var type = Signatures.parse(signature);
        var collections = new ArrayList<TypeShape>();
        addCollections(type, collections, new HashSet<>());
        var digest = new ValueDigest(in);
        for (int index = 0; index < Math.min(orders.length(), collections.size()); index++) {
            if (orders.charAt(index) == 'o') {
                digest.ordered.add(collections.get(index));
            }
        }
        return digest.read(type);
    }

    /** Finds the collections and maps in the order of the signature, which spells out each record only once. */
    private static void addCollections(TypeShape type, List<TypeShape> found, Set<TypeShape.Composite> visited) {
        if (type instanceof TypeShape.Elements elements) {
            if (!elements.isOptional()) {
                found.add(type);
            }
            addCollections(elements.element(), found, visited);
        } else if (type instanceof TypeShape.Entries entries) {
            found.add(type);
            addCollections(entries.key(), found, visited);
            addCollections(entries.value(), found, visited);
        } else if (type instanceof TypeShape.Composite parts && visited.add(parts)) {
            parts.byName().values().forEach(each -> addCollections(each, found, visited));
        }
    }

    @Override
    protected String literal(String text) {
        return text;
    }

    @Override
    protected String string(String value) {
        return value.length() + "'" + value;
    }

    @Override
    protected String binary(byte[] value) {
        return "x" + HexFormat.of().formatHex(value);
    }

    @Override
    protected String extension(int bytes) {
        return "extension" + bytes;
    }

    @Override
    protected String floatingPoint(Number value) {
        if (!Double.isFinite(value.doubleValue())) {
            return value.toString();
        }
        var digits = value instanceof Float ? FLOAT_DIGITS : DOUBLE_DIGITS;
        // Decimal places are limited too, because a difference such as 0.1 + 0.2 - 0.3 consists of its error.
        return jdkValue(new BigDecimal(value.doubleValue())
                .round(digits)
                .setScale(digits.getPrecision() * 3 / 4, RoundingMode.HALF_EVEN));
    }

    @Override
    protected String jdkValue(Object value) {
        return string((value instanceof BigDecimal number ? number.stripTrailingZeros() : value).toString());
    }

    @Override
    protected String array(TypeShape.Elements form, Cursor cursor) {
        return joined(form, cursor, () -> read(form.element()));
    }

    @Override
    protected String map(TypeShape.Entries form, Cursor cursor) {
        return joined(form, cursor, () -> read(form.key()) + "=" + read(form.value()));
    }

    @Override
    protected String parts(TypeShape.Composite form, Cursor cursor) {
        return joined(form, cursor, () -> {
            var name = in.unpackString();
            return name + "=" + read(form.byName().getOrDefault(name, TypeShape.UNKNOWN));
        });
    }

    private String joined(TypeShape form, Cursor cursor, Supplier<String> element) {
        var elements = new ArrayList<String>();
        while (cursor.next()) {
            elements.add(element.get());
        }
        if (!ordered.contains(form)) {
            elements.sort(null);
        }
        return elements.toString();
    }
}
