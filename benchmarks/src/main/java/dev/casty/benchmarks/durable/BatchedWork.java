package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.workload.Work;

/**
 * Work that consists of batches of changes.
 *
 * @param step the number of changes per batch
 */
record BatchedWork(long step) implements Work {
    private static final long MAX_BATCHES = 16_384;

    @Override
    public String id() {
        return "changes";
    }

    @Override
    public long maxSize() {
        return step * MAX_BATCHES;
    }
}
