package dev.casty.benchmarks.limit;

import dev.casty.benchmarks.workload.AskingThreads;
import dev.casty.benchmarks.workload.Workload;

/** Measures asks from threads outside the actor system. */
final class AskFromThread extends PoolScenario {
    private final Workload workload;
    private final Server server = new Server(pool);

    AskFromThread(Workload workload) {
        this.workload = workload;
    }

    @Override
    public long run(long size) throws Exception {
        return AskingThreads.run(workload, size, i -> server.ask(i).join(), server::ask);
    }
}
