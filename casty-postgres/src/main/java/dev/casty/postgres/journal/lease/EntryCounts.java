package dev.casty.postgres.journal.lease;

/** Counts the entries that were passed to the writer, which completes them in order. */
public interface EntryCounts {
    EntryCounts NONE = new EntryCounts() {
        @Override
        public long submitted() {
            return 0;
        }

        @Override
        public long completed() {
            return 0;
        }
    };

    long submitted();

    /** Returns the number of entries that have an outcome. */
    long completed();

    default boolean isEmpty() {
        return completed() == submitted();
    }
}
