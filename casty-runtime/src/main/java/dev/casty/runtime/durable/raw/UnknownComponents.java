package dev.casty.runtime.durable.raw;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the components of a stored value that this release's records lack, and carries them over to the value's next
 * version.
 *
 * <p>A record is immutable, so an unknown component belongs to exactly the known ones that it was stored with: the
 * currency of 500 is not that of the 700 which replace it. A record with such a component can therefore be carried over
 * only if it is still there unchanged, under the same key or in the same collection. Everything around it may change.
 */
public final class UnknownComponents {
    private final TypePair types;
    private final String storedSignature;
    private final String currentSignature;
    private final boolean isErasing;

    private UnknownComponents(String storedSignature, String currentSignature, boolean isErasing) {
        types = TypePair.parse(storedSignature, currentSignature);
        this.storedSignature = storedSignature;
        this.currentSignature = currentSignature;
        this.isErasing = isErasing;
    }

    /**
     * Returns null if the stored type can't have unknown components. Without marks it is from before they were kept,
     * when a component that a class lacked counted as removed.
     */
    public static @Nullable UnknownComponents between(String stored, String current) {
        if (stored.equals(current)
                || !Signatures.hasMarks(stored)
                || Signatures.withoutMarks(stored).equals(Signatures.withoutMarks(current))) {
            return null;
        }
        var components = new UnknownComponents(stored, current, false);
        return components.types.lacksAny(new HashSet<>()) ? components : null;
    }

    /** Returns a variant for an erasure, which drops sensitive components and lets the known ones among them change. */
    public UnknownComponents erasing() {
        return new UnknownComponents(storedSignature, currentSignature, true);
    }

    /** Returns the name of an unknown component that has a value, or null if there is none. */
    public @Nullable String find(byte[] value) {
        return find(types, RawValue.parse(value), null);
    }

    /** Like {@link #find(byte[])}, for components that are {@code @Required}. */
    public @Nullable String findRequired(byte[] value) {
        return find(types, RawValue.parse(value), Mark.REQUIRED);
    }

    private @Nullable String find(TypePair type, RawValue value, @Nullable Mark mark) {
        String found = null;
        if (type.hasParts(value)) {
            for (var each : value.parts().entrySet()) {
                var name = each.getKey();
                if (isUnknown(type, name, each.getValue()) && (mark == null || type.is(name, mark))) {
                    return name;
                } else if (found == null && !isErased(type, name)) {
                    found = find(type.part(name), each.getValue(), mark);
                }
            }
        } else if (type.hasElements(value)) {
            var children = value.children();
            for (int i = 0; found == null && i < children.size(); i++) {
                found = find(type.child(i), children.get(i), mark);
            }
        }
        return found;
    }

    private boolean isUnknown(TypePair type, String name, RawValue value) {
        return type.lacks(name)
                && !type.isNow(name, Mark.DROPPED)
                && !type.isAbsent(name, value)
                && !isErased(type, name);
    }

    private boolean isErased(TypePair type, String name) {
        return isErasing && !type.isSealed() && type.is(name, Mark.SENSITIVE);
    }

    /**
     * Returns the next value with the unknown components of the stored one. It has the stored signature.
     *
     * @param isOrdered whether the value is a list or a deque, which its signature doesn't say
     * @throws CodecException if one of them would be lost; the message names it
     */
    public byte[] carry(byte[] stored, byte[] next, boolean isOrdered) {
        var before = RawValue.parse(stored);
        var after = RawValue.parse(next);
        if (!fitsStoredType(after)) {
            requireNone(types, before);
        }
        boolean isList = isOrdered && types.hasElements(before) && types.hasElements(after);
        return (isList ? carryInOrder(types, before, after) : carry(types, before, after)).toBytes();
    }

    private RawValue carryInOrder(TypePair list, RawValue stored, RawValue next) {
        var element = list.child(0);
        var before = stored.children();
        var after = next.children();
        var wanted = before.stream()
                .filter(each -> find(element, each, null) != null)
                .map(each -> identity(element, each))
                .collect(Collectors.toSet());
        var indexes = ListAlignment.find(identities(element, before), identities(element, after), wanted);
        if (indexes == null) {
            requireNone(list, stored);
        } else {
            indexes.forEach((old, index) -> after.set(index, carry(element, before.get(old), after.get(index))));
        }
        return next.with(after);
    }

    private List<ByteBuffer> identities(TypePair type, List<RawValue> values) {
        return values.stream().map(each -> identity(type, each)).toList();
    }

    /** A value can mix the records of two releases only if one signature describes them all. */
    private boolean fitsStoredType(RawValue next) {
        try {
            Signatures.requireReadable(currentSignature, storedSignature);
        } catch (CodecException incompatible) {
            return false;
        }
        return find(types.swapped(), next, null) == null;
    }

    private RawValue carry(TypePair type, RawValue stored, RawValue next) {
        if (find(type, stored, null) == null) {
            return next;
        } else if (stored.type() != next.type()) {
            requireNone(type, stored);
        }
        if (type.hasParts(stored)) {
            return carryParts(type, stored, next);
        }
        return hasEqualElements(type, stored) || hasEqualElements(type, next)
                ? carryInOrder(type, stored, next)
                : carryElements(type, stored, next);
    }

    /** Whether a nested collection must be a list, in which only their order tells equal elements apart. */
    private boolean hasEqualElements(TypePair type, RawValue value) {
        if (isErasing || !(type.stored() instanceof TypeShape.Elements)) {
            return false;
        }
        var identities = identities(type.child(0), value.children());
        return new HashSet<>(identities).size() < identities.size();
    }

    private RawValue carryParts(TypePair type, RawValue stored, RawValue next) {
        var parts = next.parts();
        stored.parts().forEach((name, value) -> {
            var replacement = parts.get(name);
            if (isUnknown(type, name, value)) {
                if (!identity(type, stored).equals(identity(type, next))) {
                    throw lost(name);
                }
                parts.put(name, isErasing ? SensitiveComponents.erase(type.part(name), value) : value);
            } else if (replacement != null && !isErased(type, name)) {
                parts.put(name, carry(type.part(name), value, replacement));
            } else if (!isErased(type, name)) {
                requireNone(type.part(name), value);
            }
        });
        return RawValue.ofParts(parts);
    }

    /** Pairs the entries of a map by their keys, and the elements of a collection in the order of equal ones. */
    private RawValue carryElements(TypePair type, RawValue stored, RawValue next) {
        int width = type.stored() instanceof TypeShape.Entries ? 2 : 1;
        var before = stored.children();
        var unpaired = new HashMap<ByteBuffer, Queue<Integer>>();
        for (int i = 0; i < before.size(); i += width) {
            unpaired.computeIfAbsent(position(type, before.get(i)), _ -> new ArrayDeque<>())
                    .add(i);
        }
        var children = next.children();
        for (int i = 0; i < children.size(); i += width) {
            var equal = unpaired.get(position(type, children.get(i)));
            var partner = equal == null ? null : equal.poll();
            for (int j = 0; partner != null && j < width; j++) {
                children.set(i + j, carry(type.child(j), before.get(partner + j), children.get(i + j)));
            }
        }
        // If one of several equal elements is gone, it may have been any of them.
        for (int i = 0; i < before.size(); i++) {
            var equal = unpaired.get(position(type, before.get(i - i % width)));
            if (equal != null && !equal.isEmpty()) {
                requireNone(type.child(i), before.get(i));
            }
        }
        return next.with(children);
    }

    private ByteBuffer position(TypePair container, RawValue elementOrKey) {
        return container.stored() instanceof TypeShape.Elements elements && elements.isOptional()
                ? ByteBuffer.allocate(0)
                : identity(container.child(0), elementOrKey);
    }

    /** Returns what this release sees of a value, in a form that doesn't depend on which release has encoded it. */
    private ByteBuffer identity(TypePair type, RawValue value) {
        return known(type, value).toBuffer();
    }

    private RawValue known(TypePair type, RawValue value) {
        if (!type.hasParts(value)) {
            return type.hasElements(value) ? type.mapChildren(value, this::known) : value;
        }
        var parts = new TreeMap<String, RawValue>();
        value.parts().forEach((name, part) -> {
            boolean isAbsent = type.isAbsent(name, part) || type.swapped().isAbsent(name, part);
            if (!type.lacks(name) && !isAbsent && !isErased(type, name)) {
                parts.put(name, known(type.part(name), part));
            }
        });
        return RawValue.ofParts(parts);
    }

    private void requireNone(TypePair type, RawValue removed) {
        var name = find(type, removed, null);
        if (name != null) {
            throw lost(name);
        }
    }

    private static CodecException lost(String component) {
        return new CodecException("the change would lose a stored value of the component " + component
                + ", which this release doesn't have. Run a release that has it, or discard its values with @Dropped(\""
                + component + "\")");
    }
}
