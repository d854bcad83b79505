package bank;

import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import java.util.List;

/**
 * In a single process on PostgreSQL: deliveries that were handled, but whose sender has put off storing that. They must
 * not be handled again.
 */
final class StoredBookkeeping extends Contents {
    StoredBookkeeping(Store store) {
        super(store);
    }

    private long pay(int number) {
        return bank.wallet("regular").once("payment " + number).ask(new Wallet.Pay("landlord", 10));
    }

    @Override
    void read() throws Exception {
        reread();
    }

    @Override
    void reread() throws Exception {
        answers("a repeated payment", 70L, () -> pay(3));
        answers("a new payment", 60L, () -> pay(4));
        var deliveries = EffectFilter.all()
                .ofKind(EffectReport.Kind.DELIVERY)
                .ofActor(bank.wallet("regular").path());
        soon(
                "the sender's deliveries",
                List.of(),
                () -> system.inspector()
                        .operations()
                        .effects(deliveries, "", 10)
                        .join()
                        .effects());
        soon("the balances", "60 140", () -> bank.balances("regular", "landlord"));
    }
}
