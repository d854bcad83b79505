package casty.samples.billing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Indexed;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.View;
import java.time.Duration;
import java.time.Instant;
import java.util.NoSuchElementException;

/** Invoices a customer every 30 days, and has a {@link Dunning} saga collect each invoice. */
@Actor
@Durable
@Keyed("subscription")
// region emits
@Emits(Subscription.Event.class)
@EventLog
// endregion emits
final class Subscription {
    record Subscribe(@Sensitive String email, int cents) {}

    record Renew() {}

    record Settle(int cents, boolean isPaid) {}

    record Forget() {}

    // region events
    sealed interface Event {}

    record Invoiced(int number, int cents, @Sensitive String email) implements Event {}

    record Suspended() implements Event {}
    // endregion events

    private final String customer;

    @Sensitive
    String email;

    int price;
    int invoices;
    long invoiced;
    long owed;
    Instant dueSince;

    Subscription(String customer) {
        this.customer = customer;
    }

    // region view
    record Row(@Indexed Instant dueSince, long owed, long invoiced) {}

    @View
    Row row() {
        return new Row(dueSince, owed, invoiced);
    }
    // endregion view

    @On
    void subscribe(Subscribe order, SubscriptionContext ctx) {
        email = order.email();
        price = order.cents();
        if (!ctx.hasReminder("renewal")) {
            ctx.remindEvery("renewal", Duration.ofDays(30), new Renew());
            renew(new Renew(), ctx);
        }
    }

    @On
    void renew(Renew renew, SubscriptionContext ctx) {
        if (!ctx.hasReminder("renewal")) {
            ctx.refuse(new NoSuchElementException(customer + " has no active subscription"));
            return;
        }
        invoiced += price;
        owed += price;
        dueSince = dueSince == null ? ctx.clock().instant() : dueSince;
        ctx.emit(new Invoiced(++invoices, price, email));
        ctx.deliverTo(DunningRef.of(ctx, customer, invoices)).send(new Dunning.Collect(price));
    }

    @On
    void settle(Settle outcome, SubscriptionContext ctx) {
        if (outcome.isPaid()) {
            owed -= outcome.cents();
            dueSince = owed == 0 ? null : dueSince;
        } else if (ctx.cancelReminder("renewal")) {
            ctx.emit(new Suspended());
        }
    }

    // region erase
    @On
    void forget(Forget request, SubscriptionContext ctx) {
        email = null;
        ctx.cancelReminder("renewal");
        ctx.erase();
    }
    // endregion erase
}
