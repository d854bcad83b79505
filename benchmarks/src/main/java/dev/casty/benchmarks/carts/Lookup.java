package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.subject.Subject;
import java.util.List;

/** How a call finds its cart. Only Casty has more than one way. */
public enum Lookup {
    /** A keyed actor, a sharded entity or a primary key. */
    BY_KEY,
    /** {@code system.actor(name, spec)}. */
    BY_NAME;

    /** Returns the lookups that are measured for a subject. */
    static List<Lookup> of(Subject subject) {
        return subject == Subject.CASTY || subject == Subject.CASTY_CLUSTER ? List.of(values()) : List.of(BY_KEY);
    }
}
