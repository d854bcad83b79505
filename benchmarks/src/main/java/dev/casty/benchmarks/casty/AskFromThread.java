package dev.casty.benchmarks.casty;

import dev.casty.benchmarks.workload.AskingThreads;
import dev.casty.benchmarks.workload.Workload;

/** Measures asks from threads outside the actor system. */
final class AskFromThread extends SystemScenario {
    private final Workload workload;
    private final ServerRef server = system.actor("server", ServerRef.spec());

    AskFromThread(Workload workload) {
        this.workload = workload;
    }

    @Override
    public long run(long size) throws Exception {
        return AskingThreads.run(
                workload, size, i -> server.ask(new Server.Next(i)), i -> server.askAsync(new Server.Next(i)));
    }
}
