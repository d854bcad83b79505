package dev.casty.tests.money;

/** Where a program's code is, and whether the processor can read it. */
enum Form {
    INLINE,
    EXTRACTED,
    PRECOMPILED_SUPERCLASS,
    HIDDEN_BODIES
}
