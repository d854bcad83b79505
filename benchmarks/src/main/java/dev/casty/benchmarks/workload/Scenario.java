package dev.casty.benchmarks.workload;

/** One peer's implementation of a workload. A fork opens one scenario and runs it repeatedly. */
public interface Scenario extends AutoCloseable {
    /**
     * Runs the workload and waits until it completes.
     *
     * @param size the number of operations, a multiple of the workload's step
     * @return the actors' result, which must equal {@link Workload#expected}
     */
    long run(long size) throws Exception;

    /** Stops the peer's threads. */
    @Override
    void close();
}
