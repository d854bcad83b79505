package dev.casty.tests.money;

/** The oracle's verdicts, from the best to the worst. */
enum Outcome {
    RIGHT,
    REJECTED_BY_COMPILER,
    /** Rejected at run time, or waiting for an operator. */
    HELD,
    REPORTED,
    SILENTLY_WRONG
}
