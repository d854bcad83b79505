package bank;

import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import java.util.List;

/**
 * Deliveries that are failing, refused, or handled without a confirmation; the effects of a transaction; and the
 * refusal of a call.
 */
final class StoredDeliveries extends Contents {
    StoredDeliveries(Store store) {
        super(store);
    }

    private void pay(String from, String to, long cents) throws Exception {
        patiently(() -> bank.wallet(from).once(to + cents).ask(new Wallet.Pay(to, cents, false)));
    }

    private EffectFilter deadLetter() throws Exception {
        var filter = EffectFilter.all()
                .withStatus(EffectReport.Status.DEAD_LETTER)
                .ofActor(bank.wallet("rejected").path());
        soon(
                "whether the dead letter is listed",
                true,
                () -> !system.inspector()
                        .operations()
                        .effects(filter, "", 10)
                        .join()
                        .effects()
                        .isEmpty());
        return filter;
    }

    @Override
    void read() throws Exception {
        hasResumed("same-delivery-shaky_down", "same-delivery-heir_down", "same-delivery-joint_down");
        hasFacts("same-delivery-tomorrow");
        soon("the refusal of a call", List.of("Declined 20"), () -> world.list("collector"));
        var filter = deadLetter();
        freeze("frozen", false);
        soon("the receiver of a resent dead letter", "105", () -> {
            system.inspector().operations().repair(RepairAction.RESEND, filter).join();
            return bank.balances("frozen");
        });
        reread();
    }

    @Override
    void reread() throws Exception {
        pay("unconfirmed", "gated", 20); // it arrives after any repetition of the first payment
        hasBalances("79 121", "unconfirmed", "gated");
        hasBalances("89 111 200", "patient", "shaky_down", "heir_down");
        hasBalances("97 103 96 104", "left", "joint_down", "right", "tomorrow");
        hasBalances("95 105 100 1000", "rejected", "frozen", "collector", "debtor");
    }
}
