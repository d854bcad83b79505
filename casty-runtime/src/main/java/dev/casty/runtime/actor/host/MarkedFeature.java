package dev.casty.runtime.actor.host;

/** The features whose journal entries have a marker, because earlier releases would drop or misread them. */
public enum MarkedFeature {
    /** Calls, {@code once} requests, events, tombstones and stashed deliveries, which release 5c442b65 introduced. */
    CALLS_AND_EVENTS,

    /** Compensations, deliveries to existing actors and calls without a deadline. */
    DELIVERY_TERMS
}
