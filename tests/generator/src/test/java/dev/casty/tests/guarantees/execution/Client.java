package dev.casty.tests.guarantees.execution;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.stream.Emitted;
import dev.casty.tests.guarantees.bank.Bank;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** The typed refs and messages of one release, whose classes the rest of the checker can't name. */
public interface Client {
    Duration ASK_TIMEOUT = Duration.ofSeconds(30);

    /** The refs that the commands of a message need. A message from the outbox has no gateway. */
    record Refs(Map<String, ActorRef> workers, @Nullable ActorRef gateway) {}

    /** A worker's reply to {@link #read}. */
    record State(Moment at, int head, List<Integer> changes, int version, List<Integer> openCalls) {}

    /** An event, with its index among those of the attempt that emitted it. */
    interface Numbered {
        int attempt();

        int index();
    }

    ActorSpec<?> gateway();

    ActorSpec<?> worker(String name, int version);

    ActorRef keyedWorker(ActorSystem node, String name);

    /** Asks a worker to run the commands of a request, and returns the id of the attempt. */
    CompletableFuture<Integer> ask(ActorRef worker, int request, Refs refs);

    /** Like {@link #ask(ActorRef, int, Refs)}, with an id that is derived from the request. */
    CompletableFuture<Integer> askOnce(ActorRef worker, int request, Refs refs);

    /** Like {@link #ask(ActorRef, int, Refs)}, within a transaction. */
    int ask(Transaction transaction, ActorRef worker, int request, Refs refs);

    /** Returns the message that delivers an effect to a worker. */
    Object delivery(int effect, Refs refs);

    CompletableFuture<State> read(ActorRef worker);

    CompletableFuture<? extends ActorRef> findChild(ActorRef worker);

    /** Returns a worker's events from the start. */
    Flow.Publisher<? extends Emitted<? extends Numbered>> events(ActorRef worker);

    Shop shop(ActorSystem node);

    Bank bank(ActorSystem node);
}
