package dev.casty.benchmarks.pools;

import dev.casty.benchmarks.pekko.Actors;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;

/**
 * Pekko's typed pool router, with its default of round robin. Workers that block get a thread each, as Pekko advises.
 */
final class PekkoPool {
    private static final String SETTINGS = """
        pekko.actor.default-dispatcher {
          fork-join-executor.parallelism-min = 1
          throughput = 64
        }
        pekko.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size =\
        """ + PoolKind.WORKERS;

    private record Request(Job job, ActorRef<Long> replyTo) {}

    private final Actors actors = new Actors(SETTINGS);
    private final ActorRef<Request> router;

    PekkoPool(JobMix mix) {
        var dispatcher = mix.blocks() ? DispatcherSelector.blocking() : DispatcherSelector.defaultDispatcher();
        router = actors.spawn("pool", Routers.pool(PoolKind.WORKERS, worker()).withRouteeProps(dispatcher));
    }

    private static Behavior<Request> worker() {
        return Behaviors.receiveMessage(request -> {
            request.replyTo().tell(request.job().run());
            return Behaviors.same();
        });
    }

    CompletableFuture<Long> submit(Job job) {
        return actors.<Request, Long>ask(router, replyTo -> new Request(job, replyTo));
    }
}
