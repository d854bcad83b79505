package dev.casty.tests.transactions.protocol;

import java.nio.charset.StandardCharsets;

/** One state of a model. Every variable is a small number, so that a state packs into a short string. */
final class State {
    static final int ACTORS = 3;

    private final int slots;

    /** The last value counts the faults. */
    private final byte[] values;

    /** Creates a state in which each variable has a number of slots, which are all 0. */
    State(int variables, int slots) {
        this(slots, new byte[variables * slots + 1]);
    }

    private State(int slots, byte[] values) {
        this.slots = slots;
        this.values = values;
    }

    /** Returns the index of a variable that a coordinator keeps for each actor. */
    static int of(int transaction, int actor) {
        return transaction * ACTORS + actor;
    }

    @SuppressWarnings("EnumOrdinal") // only an index
    private int slot(Enum<?> variable, int index) {
        return variable.ordinal() * slots + index;
    }

    int get(Enum<?> variable, int index) {
        return values[slot(variable, index)];
    }

    boolean is(Enum<?> variable, int index) {
        return get(variable, index) != 0;
    }

    State set(Enum<?> variable, int index, int value) {
        values[slot(variable, index)] = (byte) value;
        return this;
    }

    State set(Enum<?> variable, int index, boolean value) {
        return set(variable, index, value ? 1 : 0);
    }

    State add(Enum<?> variable, int index, int amount) {
        return set(variable, index, get(variable, index) + amount);
    }

    int faults() {
        return values[values.length - 1];
    }

    State copy() {
        return new State(slots, values.clone());
    }

    State copyWithFault() {
        var copy = copy();
        copy.values[values.length - 1]++;
        return copy;
    }

    String pack() {
        return new String(values, StandardCharsets.ISO_8859_1);
    }
}
