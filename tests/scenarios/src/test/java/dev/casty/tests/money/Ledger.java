package dev.casty.tests.money;

/** A service whose type doesn't show that it changes an actor. */
@FunctionalInterface
public interface Ledger {
    void change(String id, String account, long euros);
}
