package dev.casty.runtime.actor.durability;

import dev.casty.runtime.actor.work.Work;

/**
 * The durable half of one activation: its journal, its turns, its lease and its stored effects. An in-memory actor has
 * none, and a cell knows it only through this interface. Confined to the actor's thread unless noted.
 */
public interface Durability {
    /** Returns the part through which messages reach the handlers. Thread-safe. */
    DurableInput input();

    /** Returns the part that holds back what a turn does until it is committed. Thread-safe. */
    DurableOutput output();

    /** Returns the part that follows the actor's start, failures and stop. Thread-safe. */
    DurableLifecycle lifecycle();

    /** Returns the methods of the actor's context that need a journal. */
    DurableContext context();

    /** Whether this half has work of a kind. The cell adds its own. */
    boolean has(Work work);

    /** Returns the number of unconfirmed deliveries, for metrics. Thread-safe. */
    int pendingDeliveries();
}
