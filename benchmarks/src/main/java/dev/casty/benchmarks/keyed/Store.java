package dev.casty.benchmarks.keyed;

/** A durable key-value store. Thread-safe. */
interface Store {
    /** Returns once the value is on disk. */
    void put(String key, String value);

    /** Returns the empty string for an unknown key. */
    String get(String key);
}
