package dev.casty.benchmarks.remote;

import com.typesafe.config.ConfigFactory;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.benchmarks.workload.Scenario;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.remote.RemoteActorRefProvider;

/**
 * A scenario with two Pekko systems connected by Artery over TCP, where a platform thread in one sends to an actor in
 * the other. It uses message classes for which Pekko has fast built-in serializers.
 */
final class ArterySystems implements Scenario {
    private static final String NAME = "clerk";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Long QUESTION = 1L;
    private static final Boolean COUNT = true;
    /** Artery drops messages when its outbound queue is full, so the sender throttles itself with periodic asks. */
    private static final int TELLS_BETWEEN_ASKS = 1024;

    private static final String CONFIG = """
        pekko {
          loglevel = WARNING
          actor.provider = remote
          actor.allow-java-serialization = off
          remote.artery {
            transport = tcp
            canonical.hostname = "127.0.0.1"
            canonical.port = 0
            advanced.outbound-message-queue-size = 65536
          }
        }
        """;

    private final Traffic traffic;
    private final ActorSystem system = start();
    private final ActorRef clerk;
    private final String text = "x".repeat(Traffic.TEXT_LENGTH);
    private long noted;

    ArterySystems(Traffic traffic, String server) {
        this.traffic = traffic;
        clerk = system.actorSelection(server + "/user/" + NAME)
                .resolveOne(TIMEOUT)
                .toCompletableFuture()
                .join();
    }

    private static ActorSystem start() {
        return ActorSystem.create("benchmark", ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.load()));
    }

    /** Starts the server side in the remote process and returns its address. */
    static String listen() {
        var system = start();
        system.actorOf(Props.create(Clerk.class, Clerk::new), NAME);
        return address(system).toString();
    }

    private static Address address(ActorSystem system) {
        return ((RemoteActorRefProvider) ((ExtendedActorSystem) system).provider())
                .transport()
                .defaultAddress();
    }

    private static final class Clerk extends AbstractActor {
        private long notes;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Long.class, number -> getSender().tell(number, getSelf()))
                    .match(String.class, text -> notes++)
                    .match(Boolean.class, count -> getSender().tell(notes, getSelf()))
                    .build();
        }
    }

    @Override
    public long run(long size) {
        return switch (traffic) {
            case ONE -> one(size);
            case WINDOW -> AskWindow.ask(Traffic.IN_FLIGHT, size, _ -> ask(QUESTION));
            case TELLS -> tells(size);
        };
    }

    private long one(long size) {
        long sum = 0;
        for (long i = 0; i < size; i++) {
            sum += ask(QUESTION).join();
        }
        return sum;
    }

    private CompletableFuture<Long> ask(Object question) {
        return Patterns.ask(clerk, question, TIMEOUT)
                .thenApply(Long.class::cast)
                .toCompletableFuture();
    }

    private long tells(long size) {
        for (long i = 1; i <= size; i++) {
            clerk.tell(text, ActorRef.noSender());
            if (i % TELLS_BETWEEN_ASKS == 0) {
                ask(COUNT).join();
            }
        }
        long before = noted;
        noted = ask(COUNT).join();
        return noted - before;
    }

    @Override
    public void close() {
        system.terminate();
    }
}
