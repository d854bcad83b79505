package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.workload.Work;

/**
 * Work that consists of batches of changes.
 *
 * @param step the number of changes per batch
 */
record Groups(long step) implements Work {
    private static final long MOST = 16_384;

    @Override
    public String id() {
        return "changes";
    }

    @Override
    public long most() {
        return step * MOST;
    }
}
