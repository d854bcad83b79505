package dev.casty.tests.provided;

/** A dependency that each process provides separately. */
@FunctionalInterface
interface Bank {
    String name();
}
