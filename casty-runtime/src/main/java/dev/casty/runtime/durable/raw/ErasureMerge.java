package dev.casty.runtime.durable.raw;

import dev.casty.runtime.durable.signature.Mark;
import java.util.ArrayList;

/**
 * A three-way merge that applies an erasure to a stored value of which the actor has only seen a lossy conversion. The parts
 * that are sensitive, or that the actor has changed, get their current values. All other parts keep their original ones.
 *
 * <p>Elements are matched by position, so the caller must check that the result converts to the actor's current state.
 */
public final class ErasureMerge {
    private ErasureMerge() {}

    /**
     * Merges three values of one type.
     *
     * @param base the original as the actor first saw it
     * @param signature the signature of the three values
     * @param storedSignature the signature in the journal, whose marks count too
     */
    public static byte[] merge(byte[] original, byte[] base, byte[] current, String signature, String storedSignature) {
        var types = TypePair.parse(signature, storedSignature);
        return merge(types, RawValue.parse(original), RawValue.parse(base), RawValue.parse(current))
                .toBytes();
    }

    private static RawValue merge(TypePair type, RawValue original, RawValue base, RawValue current) {
        var erased = SensitiveComponents.erase(type, original);
        if (isSame(erased, SensitiveComponents.erase(type, base))) {
            return current;
        }
        boolean isUnchanged = isSame(base, current);
        if (isUnchanged && isSame(erased, original)) {
            return original;
        }
        if (original.type() == current.type() && base.type() == current.type()) {
            if (type.hasParts(current)
                    && original.parts().keySet().equals(current.parts().keySet())) {
                return mergeParts(type, original, base, current);
            }
            if (type.hasElements(current) && !current.children().isEmpty()) {
                return size(original) == size(current) && size(base) == size(current)
                        ? mergeElements(type, original, base, current)
                        : erased;
            }
        }
        return isUnchanged ? erased : current;
    }

    private static RawValue mergeParts(TypePair type, RawValue original, RawValue base, RawValue current) {
        var bases = base.parts();
        var originals = original.parts();
        var merged = current.parts();
        merged.replaceAll((name, part) -> type.is(name, Mark.SENSITIVE)
                ? part
                : merge(
                        type.part(name),
                        originals.getOrDefault(name, RawValue.NIL),
                        bases.getOrDefault(name, RawValue.NIL),
                        part));
        return RawValue.ofParts(merged);
    }

    private static RawValue mergeElements(TypePair type, RawValue original, RawValue base, RawValue current) {
        var bases = base.children();
        var originals = original.children();
        var merged = new ArrayList<RawValue>();
        for (var each : current.children()) {
            int index = merged.size();
            merged.add(merge(type.child(index), originals.get(index), bases.get(index), each));
        }
        return current.with(merged);
    }

    private static int size(RawValue collection) {
        return collection.children().size();
    }

    private static boolean isSame(RawValue first, RawValue second) {
        return first.toBuffer().equals(second.toBuffer());
    }
}
