package dev.casty.benchmarks.workload;

/** Describes the work of a {@link Scenario}: the valid iteration sizes and the expected result. */
public interface Work {
    /** Returns the name used on the command line and in results, such as {@code "ping-pong-16"}. */
    String id();

    /** Returns the granularity of the iteration size. */
    long step();

    /** Returns the maximum iteration size, a multiple of {@link #step}, which keeps mailboxes within the heap. */
    long maxSize();

    /** Returns the result that an iteration of this size must produce. */
    default long expected(long size) {
        return size;
    }
}
