package dev.casty.tests.transactions.checker;

import java.util.List;

/** A ledger's refusal, with the operations that have changed it so far. */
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
