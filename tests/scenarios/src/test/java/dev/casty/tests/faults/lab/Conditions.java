package dev.casty.tests.faults.lab;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The current faults of a network. Immutable.
 *
 * @param lossPercent the percentage of incoming packets that are dropped, 0 to 100
 * @param cuts the directed links that drop all packets
 */
public record Conditions(int lossPercent, Set<DirectedLink> cuts) {
    /** A network without faults. */
    public static final Conditions GOOD = new Conditions(0, Set.of());

    public Conditions {
        cuts = Set.copyOf(cuts);
    }

    /** Returns a copy with the given packet loss. */
    Conditions withLoss(int percent) {
        return new Conditions(percent, cuts);
    }

    /** Returns a copy with these additional cuts. */
    Conditions cut(Set<DirectedLink> more) {
        var all = new LinkedHashSet<>(cuts);
        all.addAll(more);
        return new Conditions(lossPercent, all);
    }

    /** Returns a copy without these cuts. */
    Conditions heal(Set<DirectedLink> fewer) {
        var rest = new LinkedHashSet<>(cuts);
        rest.removeAll(fewer);
        return new Conditions(lossPercent, rest);
    }
}
