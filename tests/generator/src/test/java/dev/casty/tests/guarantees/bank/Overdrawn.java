package dev.casty.tests.guarantees.bank;

import java.util.List;

/** An account's refusal, with the operations that have changed it so far. */
public final class Overdrawn extends RuntimeException {
    private static final long serialVersionUID = 1;

    public final int key;

    @SuppressWarnings("serial") // Casty serializes it
    public final List<Integer> operations;

    public Overdrawn(int key, List<Integer> operations) {
        this.key = key;
        this.operations = operations;
    }
}
