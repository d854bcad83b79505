package dev.casty.tests.guarantees.execution;

/** A message that belongs to a recorded effect. */
interface Tracked {
    /** Returns the id of the effect. */
    int effect();
}
