package dev.casty.tests.money;

import dev.casty.ActorSystem;
import dev.casty.saga.SagaStatus;
import java.util.concurrent.CompletionStage;

/** Sends requests to the generated actors, whose classes the test can't name. */
public interface Client {
    /** The kinds of turn that Casty repeats, apart from a saga's step. */
    enum Trigger {
        DELIVERY,
        CALL,
        REMINDER,
        EVENT,
        ONCE_REQUEST
    }

    /** A request to a saga. */
    enum Request {
        START,
        APPROVE,
        STATUS
    }

    CompletionStage<SagaStatus> ask(ActorSystem system, String saga, Request request);

    /** Triggers a handler. Idempotent. */
    CompletionStage<?> trigger(ActorSystem system, String handler, Trigger trigger);

    /** Makes the deposit for which a handler polls. */
    void deposit(ActorSystem system);

    /** Changes an account with a {@code once} ask, for the {@link Ledger}. */
    void change(ActorSystem system, String id, String account, long euros);

    boolean hasPaid(ActorSystem system);

    long cash(ActorSystem system);

    long balance(ActorSystem system, String account);
}
