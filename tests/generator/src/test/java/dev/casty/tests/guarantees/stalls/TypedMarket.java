package dev.casty.tests.guarantees.stalls;

import dev.casty.ActorSystem;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.guarantees.market.Market;
import dev.casty.tests.guarantees.market.Sale;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Calls the actors of the release with which it was compiled. */
public record TypedMarket(ActorSystem system) implements Market {
    @Override
    public CompletableFuture<Integer> ask(Sale sale) {
        return stallOf(sale).askAsync(order(sale), sale.timeout());
    }

    @Override
    public CompletableFuture<Integer> askOnce(Sale sale, Duration timeout) {
        return stallOf(sale).once("sale " + sale.number()).askAsync(order(sale), timeout);
    }

    @Override
    public void startVisit(Sale sale) {
        var plan = new Visit.Plan(
                sale.stall(), sale.busyMillis(), (int) sale.timeout().toMillis());
        VisitRef.of(system, sale.number()).send(plan);
    }

    @Override
    public Optional<SagaStatus> visit(Sale sale) {
        return VisitRef.find(system, sale.number()).map(each -> each.ask(new GetStatus(), PATIENCE));
    }

    @Override
    public List<Integer> sales(int stall) {
        return StallRef.of(system, stall).ask(new Stall.GetSales(), PATIENCE);
    }

    private StallRef stallOf(Sale sale) {
        return StallRef.of(system, sale.stall());
    }

    private static Stall.Sell order(Sale sale) {
        return new Stall.Sell(sale.number(), sale.busyMillis());
    }
}
