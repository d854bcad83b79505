package dev.casty.benchmarks.vertx;

import dev.casty.benchmarks.workload.AskingThreads;
import dev.casty.benchmarks.workload.Workload;
import io.vertx.core.eventbus.Message;
import java.util.concurrent.CompletableFuture;

/** Measures asks from threads outside the actor system. */
final class AskFromThread extends VertxScenario {
    private final Workload workload;

    AskFromThread(Workload workload) {
        this.workload = workload;
        deploy(new Server());
    }

    @Override
    public long run(long size) throws Exception {
        return AskingThreads.run(workload, size, i -> ask(i).join(), this::ask);
    }

    private CompletableFuture<Long> ask(long number) {
        return vertx.eventBus()
                .<Long>request(Server.ADDRESS, new Server.Next(number), AddressedVerticle.LOCAL)
                .map(Message::body)
                .toCompletionStage()
                .toCompletableFuture();
    }
}
