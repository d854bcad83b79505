package dev.casty.runtime.durable.raw;

import dev.casty.codec.ValueType;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The type that a value was written as, and the type that this release has in its place. The two are traversed together.
 *
 * @param current an unknown type if this release lacks the value, or reads it with a custom codec
 */
record TypePair(TypeShape stored, TypeShape current) {
    /** The letters of the primitive types in a signature. */
    private static final String PRIMITIVES = "ZBSCIJFD";

    static TypePair parse(String storedSignature, String currentSignature) {
        return new TypePair(
                MarkedType.parse(storedSignature).shape(),
                MarkedType.parse(currentSignature).shape());
    }

    /** Whether a value is a record or belongs to a sealed type, so that its children have names. */
    boolean hasParts(RawValue value) {
        return stored instanceof Composite && value.type() == ValueType.MAP;
    }

    /** Whether a value is a collection, an optional or a map. */
    boolean hasElements(RawValue value) {
        return (stored instanceof Elements && value.type() == ValueType.ARRAY)
                || (stored instanceof Entries && value.type() == ValueType.MAP);
    }

    boolean isSealed() {
        return stored instanceof Composite parts && parts.isSealed();
    }

    TypePair part(String name) {
        return new TypePair(orUnknown(find(stored, name)), orUnknown(find(current, name)));
    }

    /** Returns the types of one of the {@linkplain RawValue#children children} of a collection or map. */
    TypePair child(int index) {
        return new TypePair(child(stored, index), child(current, index));
    }

    /** Returns a collection or map with each child replaced. */
    RawValue mapChildren(RawValue value, BiFunction<TypePair, RawValue, RawValue> mapping) {
        var children = new ArrayList<RawValue>();
        value.children().forEach(each -> children.add(mapping.apply(child(children.size()), each)));
        return value.with(children);
    }

    TypePair swapped() {
        return new TypePair(current, stored);
    }

    /** Whether either release has marked a part. */
    boolean is(String name, Mark mark) {
        return (stored instanceof Composite parts && parts.is(name, mark)) || isNow(name, mark);
    }

    boolean isNow(String name, Mark mark) {
        return current instanceof Composite parts && parts.is(name, mark);
    }

    /** Whether this release reads the value, but would skip this part of it. */
    boolean lacks(String name) {
        return current instanceof Composite && find(stored, name) != null && find(current, name) == null;
    }

    /** Whether the stored type has a part, at any depth, that this release lacks and has not dropped. */
    boolean lacksAny(Set<TypePair> visited) {
        if (stored instanceof Composite parts) {
            return visited.add(this)
                    && parts.byName().keySet().stream()
                            .anyMatch(name -> lacks(name)
                                    ? !isNow(name, Mark.DROPPED)
                                    : part(name).lacksAny(visited));
        }
        return (stored instanceof Elements && child(0).lacksAny(visited))
                || (stored instanceof Entries && (child(0).lacksAny(visited) || child(1).lacksAny(visited)));
    }

    /** Whether a component is read as the same value if it is left out. */
    boolean isAbsent(String name, RawValue value) {
        if (isSealed() || is(name, Mark.DEFAULTED)) {
            return false;
        }
        return switch (orUnknown(find(stored, name))) {
            case Elements elements
            when elements.isOptional() -> value.children().isEmpty();
            case Scalar scalar when PRIMITIVES.indexOf(scalar.letter()) >= 0 && !is(name, Mark.BOXED) -> value.isZero();
            default -> value.type() == ValueType.NIL;
        };
    }

    private static TypeShape child(TypeShape type, int index) {
        return switch (type) {
            case Elements elements -> elements.element();
            case Entries entries -> index % 2 == 0 ? entries.key() : entries.value();
            default -> TypeShape.UNKNOWN;
        };
    }

    private static @Nullable TypeShape find(TypeShape type, String name) {
        return type instanceof Composite parts ? parts.find(name) : null;
    }

    private static TypeShape orUnknown(@Nullable TypeShape type) {
        return type == null ? TypeShape.UNKNOWN : type;
    }
}
