package dev.casty.tests.guarantees.market;

import dev.casty.saga.SagaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The stalls as one node sees them. A reply is the position of the sale at its stall. */
public interface Market {
    Duration PATIENCE = Duration.ofMinutes(2);

    CompletableFuture<Integer> ask(Sale sale);

    CompletableFuture<Integer> askOnce(Sale sale, Duration timeout);

    /** Starts a saga that calls the stall. */
    void startVisit(Sale sale);

    /** Returns empty if the start was lost. */
    Optional<SagaStatus> visit(Sale sale);

    List<Integer> sales(int stall);
}
