package dev.casty.tests.guarantees.execution;

/** A message that belongs to a recorded effect. */
public interface Tracked {
    /** Returns the id of the effect. */
    int effect();
}
