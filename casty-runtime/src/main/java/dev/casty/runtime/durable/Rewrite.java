package dev.casty.runtime.durable;

/** The steps with which an erasure takes part in the commit of its handler. */
public interface Rewrite {
    /** Runs before the handler's changes are detected. If it throws, the handler fails. */
    void prepare();

    /** Changes the parts after the handler's changes have been accepted, just before the snapshot. Must not throw. */
    void apply();
}
