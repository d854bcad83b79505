package bank;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.saga.*;
import java.util.List;

/** Sagas whose step has made a {@code once} ask. Each must end with all of its effects or with none. */
final class StoredSagas extends Contents {
    private static final Order ORDER = Order.of(3);

    StoredSagas(Store store) {
        super(store);
    }

    private void saleIs(String name, String expected) throws Exception {
        soon("sale " + name, expected, () -> bank.describeSale(name));
    }

    @Override
    void read() throws Exception {
        hasFacts("between-resumed", "reached-deposit_down");
        equal("the id of the resumed step", then.get("same-step-resumed"), world.facts.get("same-step-resumed"));
        answers("sale refused", "operator at pay 90 100 100", () -> bank.describeSale("refused"));
        patiently(() -> bank.wallet("refused_second").once("by hand").ask(new Wallet.Change(-10)));
        patiently(() -> bank.sale("refused").once("skip").ask(Resolve.skip("pay")));
        reread();
    }

    @Override
    void reread() throws Exception {
        for (var name : List.of("resumed", "deposit", "refused")) {
            saleIs(name, "COMPLETED 90 90 120");
            answers("the result of sale " + name, ORDER, () -> bank.sale(name).ask(new GetResult()));
        }
        answers("the deposit", "95", () -> bank.balances("deposit_down"));
        saleIs("fenced", "UNDONE 100 100 100");
        answers("an ask that was fenced off", "conflict", () -> {
            bank.wallet("fenced_first").once(then.get("same-step-fenced")).ask(new Wallet.Book(-10));
            return "booked";
        });
    }
}
