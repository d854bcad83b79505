package casty.samples.auction;

import dev.casty.annotation.*;

/** Charges a user's card. An outage is retried until it ends, and a rejected charge becomes a dead letter. */
@Actor
@Keyed("cashier")
final class Cashier {
    interface PaymentProvider {
        void charge(String idempotencyKey, String user, int cents);
    }

    private final String user;
    private final PaymentProvider provider;

    Cashier(String user, @Provided PaymentProvider provider) {
        this.user = user;
        this.provider = provider;
    }

    @On
    @Retry(abortOn = RefusedException.class)
    Wallet.Credit charge(Wallet.TopUp topUp, CashierContext ctx) {
        provider.charge(ctx.deliveryId().orElseThrow(), user, topUp.cents());
        return new Wallet.Credit(topUp.cents());
    }
}
