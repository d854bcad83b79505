package dev.casty.tests.erasure;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Sensitive;

/** Fails with a reason that quotes the name, which leaves a dead letter at the sender. */
@Actor
@Durable
@Keyed("erasure.lab")
final class Lab {
    record Marked(@Sensitive String name, int samples) {}

    @Sensitive
    record Plain(String name) {}

    /** Rejects every placeholder for its sensitive component. */
    record Fee(@Sensitive String iban, long cents) {
        Fee {
            if (!iban.startsWith("DE")) {
                throw new IllegalArgumentException("not an IBAN");
            }
        }
    }

    record Tip(long cents) {}

    record Open() {}

    boolean isOpen;
    long fees;

    Lab(String id) {}

    @On
    @Retry(maxAttempts = 1)
    void fee(Fee fee) {
        if (!isOpen) {
            throw new IllegalStateException("closed");
        }
        fees += fee.cents();
    }

    @On
    @Retry(maxAttempts = 1)
    void tip(Tip tip) {
        fee(new Fee("DE", tip.cents()));
    }

    /** Returns the fees so far. */
    @On
    long open(Open open) {
        isOpen = true;
        return fees;
    }

    @On
    @Retry(maxAttempts = 1)
    void marked(Marked order) {
        throw new IllegalArgumentException("unknown: " + order.name());
    }

    @On
    @Retry(maxAttempts = 1)
    void plain(Plain order) {
        throw new IllegalArgumentException("unknown: " + order.name());
    }
}
