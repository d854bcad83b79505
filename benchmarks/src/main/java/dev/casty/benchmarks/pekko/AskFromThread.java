package dev.casty.benchmarks.pekko;

import dev.casty.benchmarks.workload.AskingThreads;
import dev.casty.benchmarks.workload.Workload;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;

/** Measures asks from threads outside the actor system. */
final class AskFromThread extends PekkoScenario {
    private final Workload workload;
    private final ActorRef<Server.Next> server;

    AskFromThread(Actors actors, Workload workload) {
        super(actors);
        this.workload = workload;
        server = actors.spawn("server", Server.create());
    }

    @Override
    public long run(long size) throws Exception {
        return AskingThreads.run(workload, size, i -> ask(i).join(), this::ask);
    }

    private CompletableFuture<Long> ask(long number) {
        return actors.ask(server, replyTo -> new Server.Next(number, replyTo));
    }
}
