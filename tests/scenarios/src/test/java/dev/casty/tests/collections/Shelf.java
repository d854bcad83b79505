package dev.casty.tests.collections;

import java.util.function.Function;

/** A generated actor with collection fields, whose handler runs any function on it. */
public interface Shelf {

    Object field(int number);

    /** Assigns a copy of its collection to a field. */
    void copy(int number);

    /** Asks a shelf to run a function. */
    interface Client {
        Object run(Function<Shelf, Object> handler);
    }

    /** Rolls a handler back without a restart. */
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
