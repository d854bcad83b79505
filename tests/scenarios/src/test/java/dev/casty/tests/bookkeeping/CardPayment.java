package dev.casty.tests.bookkeeping;

import dev.casty.Result;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.util.concurrent.atomic.AtomicInteger;

/** A saga whose step reaches a service through a method of a persisted value. */
@Saga
@Keyed("card-payment")
abstract class CardPayment {
    record Card(long wallet) {
        static final AtomicInteger CHARGES = new AtomicInteger();

        void charge() {
            CHARGES.incrementAndGet();
        }
    }

    Card card = new Card(0);

    CardPayment(long id) {}

    @Start
    void place(Card placed) {
        card = placed;
    }

    @Step
    void charge(CardPaymentContext ctx) {
        card.charge();
        ctx.call(WalletRef.of(ctx, card.wallet()), new Wallet.Change(1));
    }

    @OnResult(Wallet.class)
    void changed(Wallet.Change call, Result<Long> balance) {}
}
