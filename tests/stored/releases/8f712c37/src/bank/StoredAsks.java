package bank;

import static dev.casty.tests.stored.reader.Check.soon;

import bank.Employer.Wage;
import bank.Employer.Way;
import java.util.List;

/**
 * Retried handlers that have made a {@code once} ask and then failed. A wallet still knows the id. A tab has forgotten
 * it, so only the caller's stored ask prevents a second payment.
 */
final class StoredAsks extends Contents {
    private static final Wage TO_WALLET = new Wage(Way.ONCE, Order.of(1));
    private static final Wage TO_TAB = new Wage(Way.ONCE_TO_TAB, Order.of(2));

    StoredAsks(Store store) {
        super(store);
    }

    @Override
    void read() throws Exception {
        hasFacts("payslip-delivered");
        reread();
    }

    @Override
    void reread() throws Exception {
        surely(() -> bank.employer("requested").once("wage").ask(TO_WALLET));
        for (var name : List.of("delivered", "requested")) {
            soon(
                    "the wages of " + name,
                    List.of(TO_WALLET.order()),
                    () -> bank.employer(name).ask(new Employer.GetPaid()));
            answers("the wallet " + name, "110", () -> bank.balances(name));
        }
        // This attempt may fail, but must not pay again.
        soon("whether the late request has been attempted", true, () -> {
            bank.employer("requested_late")
                    .once("wage")
                    .askAsync(TO_TAB)
                    .handle((reply, failure) -> true)
                    .join();
            return world.facts.containsKey("asked-requested_late");
        });
        answers("the tab", 10L, () -> TabRef.of(system, "requested_late").ask(new Tab.Add(0)));
    }
}
