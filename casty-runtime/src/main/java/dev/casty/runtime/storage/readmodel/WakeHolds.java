package dev.casty.runtime.storage.readmodel;

/** The {@linkplain Attachments#wakeHeldUntilMillis held wake times} of a journal that reports them all as due after a crash. */
public interface WakeHolds {
    /** Extends the hold of a key without a write, and returns false if it has none. Thread-safe, and doesn't block. */
    boolean extend(String key, long untilMillis);
}
