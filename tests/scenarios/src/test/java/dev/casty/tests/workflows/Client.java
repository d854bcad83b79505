package dev.casty.tests.workflows;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.saga.SagaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Access to one release of a generated saga class. The implementation is generated with it. */
public interface Client {
    Duration TIMEOUT = Duration.ofMinutes(1);

    ActorRef saga(ActorSystem node, String key);

    CompletionStage<?> start(ActorSystem node, String key, String run, List<Integer> skipped);

    /** Asks the saga with the message that a step awaits, as a request with the given id. */
    CompletionStage<?> signal(ActorSystem node, String key, String id, int step, boolean approves);

    /** Has a durable actor deliver the message that a step awaits. */
    CompletionStage<?> deliverSignal(ActorSystem node, String key, String id, int step);

    CompletionStage<?> cancel(ActorSystem node, String key, boolean aborts);

    /** Makes the saga call an account from an ordinary handler. */
    void audit(ActorSystem node, String key);

    SagaStatus status(ActorSystem node, String key);

    /** Returns the steps whose awaited message the saga has handled. */
    List<String> received(ActorSystem node, String key);

    /** Returns the balance of each leg in the accounts of a run. */
    Map<String, Integer> balances(ActorSystem node, String run);
}
