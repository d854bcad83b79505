package dev.casty.runtime.actor.host;

/** The features whose journal entries have a marker, because earlier releases would drop or misread them. */
public enum MarkedFeature {
    /** Calls, {@code once} requests, events, tombstones and stashed deliveries, which Preview 3 introduced. */
    CALLS_AND_EVENTS,

    /** Compensations, deliveries to existing actors and calls without a deadline. */
    DELIVERY_TERMS
}
