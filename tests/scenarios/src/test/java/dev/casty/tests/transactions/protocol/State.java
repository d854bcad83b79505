package dev.casty.tests.transactions.protocol;

import java.nio.charset.StandardCharsets;

/** One state of the model. Every variable is a small number, so that a state packs into a short string. */
final class State {
    static final int ACTORS = 3;
    static final int TRANSACTIONS = 2;
    static final int INITIAL_BALANCE = 5;

    /** A variable with one value for each index. */
    enum Variable {
        // ---- the database, by actor
        STORED,
        TOKEN,

        // ---- the owner, by actor
        /** The token with which the owner writes. */
        OWN_TOKEN,
        /** The balance in memory, without the changes of a transaction. */
        MEMORY,
        /** Whether the owner has read the state before the last restore, and has not noticed yet. */
        IS_FROM_BEFORE_RESTORE,
        /** Whether the entry of a plain deposit is on its way to the database. */
        HAS_PENDING_DEPOSIT,
        /** The number of the transaction that holds the actor plus one, or 0. */
        HOLDER,
        IS_PREPARED,

        // ---- the coordinator, by transaction
        PHASE,
        /** The number of participants that have completed the phase. */
        PROGRESS,
        /** Whether the commit can still reach the database. */
        IS_IN_FLIGHT,
        IS_COMMITTED,
        /** Whether the balances that it has read were not the stored ones when its last hold was granted. */
        HAS_STALE_READS,
        /** The outcome that is reported to the caller and the participants. */
        OUTCOME,

        // ---- the coordinator, by transaction and actor
        READ,
        ENTRY_TOKEN,
        READ_BEFORE_RESTORE,

        // ---- global
        FAULTS,
        /** 0 before the deposit, 1 once it has begun, and 2 while it is stored. */
        DEPOSIT,
        IS_RESTORED
    }

    private static final int SLOTS = ACTORS * TRANSACTIONS;

    private final byte[] values;

    State() {
        values = new byte[Variable.values().length * SLOTS];
        for (int actor = 0; actor < ACTORS; actor++) {
            set(Variable.STORED, actor, INITIAL_BALANCE).set(Variable.MEMORY, actor, INITIAL_BALANCE);
        }
    }

    State(String packed) {
        values = packed.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the index of a variable that a coordinator keeps for each actor. */
    static int of(int transaction, int actor) {
        return transaction * ACTORS + actor;
    }

    @SuppressWarnings("EnumOrdinal") // only an index
    private static int slot(Variable variable, int index) {
        return variable.ordinal() * SLOTS + index;
    }

    int get(Variable variable, int index) {
        return values[slot(variable, index)];
    }

    boolean is(Variable variable, int index) {
        return get(variable, index) != 0;
    }

    State set(Variable variable, int index, int value) {
        values[slot(variable, index)] = (byte) value;
        return this;
    }

    State add(Variable variable, int index, int amount) {
        return set(variable, index, get(variable, index) + amount);
    }

    State copy() {
        return new State(pack());
    }

    String pack() {
        return new String(values, StandardCharsets.ISO_8859_1);
    }
}
