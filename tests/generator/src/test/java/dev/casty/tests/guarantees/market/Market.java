package dev.casty.tests.guarantees.market;

import dev.casty.ActorSystem;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The stalls as one node sees them. A reply is the position of the sale at its stall. */
public record Market(ActorSystem system) {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    CompletableFuture<Integer> ask(Sale sale) {
        return stallOf(sale).askAsync(order(sale), sale.timeout());
    }

    CompletableFuture<Integer> askOnce(Sale sale, Duration timeout) {
        return stallOf(sale).once("sale " + sale.number()).askAsync(order(sale), timeout);
    }

    /** Starts a saga that calls the stall. */
    void startVisit(Sale sale) {
        var plan = new Visit.Plan(
                sale.stall(), sale.busyMillis(), (int) sale.timeout().toMillis());
        VisitRef.of(system, sale.number()).send(plan);
    }

    /** Returns empty if the start was lost. */
    Optional<SagaStatus> visit(Sale sale) {
        return VisitRef.find(system, sale.number()).map(each -> each.ask(new GetStatus(), PATIENCE));
    }

    List<Integer> sales(int stall) {
        return StallRef.of(system, stall).ask(new Stall.GetSales(), PATIENCE);
    }

    private StallRef stallOf(Sale sale) {
        return StallRef.of(system, sale.stall());
    }

    private static Stall.Sell order(Sale sale) {
        return new Stall.Sell(sale.number(), sale.busyMillis());
    }
}
