package dev.casty.runtime.durable.signature;

import org.jspecify.annotations.Nullable;

/** A fact about a record component, or about a whole value, that a signature records in addition to its type. */
public enum Mark {
    /** An erasure removes the value. */
    SENSITIVE('*'),
    /** A release that lacks the component must not handle the message. */
    REQUIRED('!'),
    /** The type no longer has the component, and stored values of it may be discarded. */
    DROPPED('-'),
    /** The component is null if it is missing, so zero and false are values. */
    BOXED('?'),
    /** The component has a default if it is missing, so even null is a value. */
    DEFAULTED('='),
    /** An erasure has removed components from the value. */
    ERASED('~');

    private final char symbol;

    Mark(char symbol) {
        this.symbol = symbol;
    }

    char symbol() {
        return symbol;
    }

    /** Returns null for a mark of a later version of Casty. */
    static @Nullable Mark of(char symbol) {
        for (var each : values()) {
            if (each.symbol == symbol) {
                return each;
            }
        }
        return null;
    }
}
