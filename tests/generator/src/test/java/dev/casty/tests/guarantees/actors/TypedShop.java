package dev.casty.tests.guarantees.actors;

import static dev.casty.tests.guarantees.execution.Client.ASK_TIMEOUT;

import dev.casty.ActorSystem;
import dev.casty.query.Page;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.spi.Projector;
import dev.casty.stream.Logged;
import dev.casty.tests.guarantees.execution.Shop;
import dev.casty.tests.guarantees.program.Trade;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The shop of this release. */
record TypedShop(ActorSystem node) implements Shop {
    @Override
    public CompletableFuture<?> send(Trade trade, int number, int id) {
        var purchase = PurchaseRef.of(node, number);
        return switch (trade) {
            case SELL ->
                AccountRef.of(node, number)
                        .once("sale " + id)
                        .askAsync(new Account.Sell(id, Shop.buyer(id)), ASK_TIMEOUT);
            case ERASE -> AccountRef.of(node, number).askAsync(new Account.Forget(), ASK_TIMEOUT);
            case PURCHASE -> purchase.askAsync(new Purchase.Order(), ASK_TIMEOUT);
            case APPROVE -> purchase.askAsync(new Purchase.Approve(), ASK_TIMEOUT);
            case CANCEL -> purchase.askAsync(new Cancel("by the buyer"), ASK_TIMEOUT);
            case REBUILD -> throw new IllegalArgumentException("a rebuild is not a message");
        };
    }

    @Override
    public Projector report(Map<String, List<Integer>> table) {
        return new SalesReportProjector(new SalesReport(table));
    }

    @Override
    public Projector sqlReport() {
        return new SqlSalesReportProjector(new SqlSalesReport());
    }

    @Override
    public Sales sales(int account) {
        return AccountRef.of(node, account).ask(new Account.Read(), ASK_TIMEOUT);
    }

    @Override
    public List<Logged> history(int account) {
        return AccountRef.of(node, account)
                .history()
                .page(Page.MAX_SIZE)
                .map(each -> new Logged(
                        each.event().sale(),
                        Objects.requireNonNullElse(each.event().buyer(), "")))
                .items();
    }

    @Override
    public int salesInView(int account) {
        return AccountRef.view(node).salesAtLeast(1).stream()
                .filter(each -> each.key().equals(String.valueOf(account)))
                .mapToInt(each -> each.row().sales())
                .sum();
    }

    @Override
    public Optional<SagaStatus> status(int purchase) {
        return PurchaseRef.find(node, purchase).map(each -> each.ask(new GetStatus(), ASK_TIMEOUT));
    }

    @Override
    public List<Integer> bookings(int purchase) {
        return Stream.of("buyer", "seller")
                .map(each -> LedgerRef.of(node, each).ask(new Ledger.Read(purchase), ASK_TIMEOUT))
                .toList();
    }
}
