package dev.casty.runtime.durable.raw;

import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import java.util.LinkedHashMap;
import java.util.stream.IntStream;

/**
 * Removes the sensitive components from a stored value, and leaves all other bytes as they are. A component is sensitive
 * if the release that wrote it has marked it, or if this one does. One that this release has dropped is removed too.
 */
public final class SensitiveComponents {
    private SensitiveComponents() {}

    /**
     * Returns the value without its sensitive components.
     *
     * @param current this release's signature of the value, or the unknown signature
     */
    public static byte[] erase(byte[] value, String stored, String current) {
        var types = TypePair.parse(stored, current);
        return erase(types, RawValue.parse(value)).toBytes();
    }

    /** Whether a value is sensitive and not empty, or has such a component. */
    public static boolean areIn(byte[] value, String signature) {
        var type = MarkedType.parse(signature);
        return areIn(new TypePair(type.shape(), type.shape()), RawValue.parse(value), type.is(Mark.SENSITIVE));
    }

    private static boolean areIn(TypePair type, RawValue value, boolean isSensitive) {
        if (type.hasParts(value)) {
            return value.parts().entrySet().stream()
                    .anyMatch(each -> areIn(
                            type.part(each.getKey()),
                            each.getValue(),
                            isSensitive || type.is(each.getKey(), Mark.SENSITIVE)));
        } else if (!type.hasElements(value)) {
            return isSensitive && !value.isEmpty();
        }
        var children = value.children();
        return IntStream.range(0, children.size()).anyMatch(i -> areIn(type.child(i), children.get(i), isSensitive));
    }

    static RawValue erase(TypePair type, RawValue value) {
        if (!type.hasParts(value)) {
            return type.hasElements(value) ? type.mapChildren(value, SensitiveComponents::erase) : value;
        }
        var kept = new LinkedHashMap<String, RawValue>();
        value.parts().forEach((name, part) -> {
            if (!type.is(name, Mark.SENSITIVE) && !(type.lacks(name) && type.isNow(name, Mark.DROPPED))) {
                kept.put(name, erase(type.part(name), part));
            }
        });
        return type.isSealed() && kept.isEmpty() ? RawValue.NIL : RawValue.ofParts(kept);
    }
}
