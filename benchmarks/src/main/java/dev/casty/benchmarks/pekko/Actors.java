package dev.casty.benchmarks.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Function;

/** A Pekko actor system whose guardian spawns actors on behalf of the scenarios. */
public final class Actors implements AutoCloseable {
    /** Pekko has no default ask timeout. This one is far longer than an iteration. */
    static final Duration ASK_TIMEOUT = Duration.ofMinutes(1);

    private static final String TUNED = """
        pekko.actor.default-dispatcher {
          fork-join-executor {
            parallelism-min = 1
            parallelism-factor = 1.0
            parallelism-max = 1024
          }
          throughput = 64
        }
        """;

    private final ActorSystem<SpawnProtocol.Command> system;

    /** Uses Pekko's defaults or, if tuned, one thread per core and 64 messages per turn. */
    Actors(boolean tuned) {
        this(tuned ? TUNED : "");
    }

    /** Uses these settings on top of Pekko's defaults. */
    public Actors(String settings) {
        var config = ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
        system = ActorSystem.create(Behaviors.setup(context -> SpawnProtocol.create()), "benchmark", config);
    }

    /** Spawns a child of the guardian. */
    public <M> ActorRef<M> spawn(String name, Behavior<M> behavior) {
        return this.<SpawnProtocol.Command, ActorRef<M>>ask(
                        system, replyTo -> new SpawnProtocol.Spawn<>(behavior, name, Props.empty(), replyTo))
                .join();
    }

    /** Asks from outside the system. */
    public <M, R> CompletableFuture<R> ask(RecipientRef<M> actor, Function<ActorRef<R>, M> message) {
        return AskPattern.ask(actor, message, ASK_TIMEOUT, system.scheduler()).toCompletableFuture();
    }

    @Override
    public void close() {
        system.terminate();
    }
}
