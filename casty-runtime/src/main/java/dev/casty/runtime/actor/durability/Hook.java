package dev.casty.runtime.actor.durability;

/** A call into user code other than a handler. */
@FunctionalInterface
public interface Hook {
    void run() throws Throwable;
}
