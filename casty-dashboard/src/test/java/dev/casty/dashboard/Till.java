package dev.casty.dashboard;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Sensitive;

/** Charges a card, and rejects a blank one. */
@Actor
final class Till {
    record Charge(@Sensitive String card) {}

    @On
    @Retry(abortOn = IllegalArgumentException.class)
    void charge(Charge charge) {
        if (charge.card().isBlank()) {
            throw new IllegalArgumentException("no bank knows this card");
        }
    }
}
