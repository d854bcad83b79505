package dev.casty.runtime.actor.event;

/** The kinds of failure that repeat until their cause is gone. The log summarizes them per actor class and cause. */
public enum RepeatedFailure {
    /** An attempt of a delivery, a call, a reply or a reminder has failed. */
    ATTEMPT,
    /** The constructor, the recovery of the state or the start hook has failed. */
    START,
    /** The journal is full or unavailable. */
    JOURNAL
}
