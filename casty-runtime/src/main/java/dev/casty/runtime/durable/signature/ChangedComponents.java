package dev.casty.runtime.durable.signature;

import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Explains why a value of a compatible type may fail to decode: a number no longer fits, or the elements of a set differ
 * only in a component that this release lacks. A codec knows no more than the offset.
 */
public final class ChangedComponents {
    private final Set<String> names = new TreeSet<>();
    private final Set<List<TypeShape>> visited = new HashSet<>();

    private ChangedComponents() {}

    /** Returns a sentence to append to an error message, or an empty string if no component has changed. */
    public static String describe(String stored, String current) {
        var changed = new ChangedComponents();
        if (!stored.equals(current)) {
            changed.differ(Signatures.parse(stored), Signatures.parse(current));
        }
        return changed.names.isEmpty()
                ? ""
                : ". It was stored with the components " + changed.names
                        + ", which this release lacks or has with another type";
    }

    /** Collects the changed components, and returns whether the types differ outside of any record. */
    private boolean differ(TypeShape stored, TypeShape current) {
        return switch (stored) {
            case Elements before when current instanceof Elements now -> differ(before.element(), now.element());
            case Entries before
            when current instanceof Entries now -> {
                boolean keysDiffer = differ(before.key(), now.key());
                yield differ(before.value(), now.value()) || keysDiffer;
            }
            case Composite before
            when current instanceof Composite now -> {
                if (visited.add(List.of(before, now))) {
                    before.byName().forEach((name, type) -> {
                        var own = now.find(name);
                        if (own == null || differ(type, own)) {
                            names.add(name);
                        }
                    });
                }
                yield false;
            }
            default -> !stored.equals(current);
        };
    }
}
