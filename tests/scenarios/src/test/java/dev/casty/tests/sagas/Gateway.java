package dev.casty.tests.sagas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;

/** Passes calls on to the {@link Market}'s service, and is not durable. */
@Actor
@Keyed("sagas.gateway")
final class Gateway {
    record Charge(StepId id, boolean books) {}

    private final Market market;

    Gateway(@Provided Market market) {
        this.market = market;
    }

    @On
    @Retry(abortOn = StepRefusedException.class)
    void charge(Charge charge) {
        if (charge.books()) {
            market.book(charge.id());
        } else {
            market.cancel(charge.id());
        }
    }
}
