package casty.samples.billing;

import dev.casty.annotation.Await;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Limit;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepId;
import java.time.Duration;

/**
 * Collects one invoice: by card, by card again three days later, or by a bank transfer within two weeks. It can be canceled
 * until it settles the invoice, which refunds any charge.
 */
@Saga
@Keyed("dunning")
abstract class Dunning {
    record Collect(int cents) {}

    record TransferReceived() {}

    record Paid() {}

    private final String customer;
    int cents;
    boolean isPaid;

    Dunning(String customer, int invoice) {
        this.customer = customer;
    }

    @Start
    void collect(Collect invoice) {
        cents = invoice.cents();
    }

    // region limit
    @Step(undo = "refund")
    @Limit(name = "provider", concurrent = 8, starts = 100, per = "1s")
    void charge(@Provided PaymentProvider provider, StepId id) {
        isPaid = provider.charge(id.toString(), customer, cents);
    }

    @Sleep(when = "isUnpaid")
    Duration gracePeriod() {
        return Duration.ofDays(3);
    }
    // endregion limit

    @Step(when = "isUnpaid", undo = "refund")
    @Limit(name = "provider", concurrent = 8, starts = 100, per = "1s")
    void chargeAgain(@Provided PaymentProvider provider, StepId id) {
        charge(provider, id);
    }

    @Await(when = "isUnpaid", timeout = "14d", optional = true)
    void transfer(Paid paid) {}

    @Step(pointOfNoReturn = true)
    void settle(DunningContext ctx) {
        ctx.deliverTo(SubscriptionRef.of(ctx, customer)).send(new Subscription.Settle(cents, isPaid));
    }

    @Limit(name = "provider", concurrent = 8, starts = 100, per = "1s")
    void refund(@Provided PaymentProvider provider, StepId id) {
        provider.refund(id.toString());
    }

    /** A transfer may come during the grace period, and must then prevent the second charge. */
    @On
    void received(TransferReceived transfer, DunningContext ctx) {
        if (!isPaid && status().step().equals("transfer")) {
            ctx.deliverTo(ctx.self()).send(new Paid());
        }
        isPaid = true;
    }

    abstract SagaStatus status();

    boolean isUnpaid() {
        return !isPaid;
    }
}
