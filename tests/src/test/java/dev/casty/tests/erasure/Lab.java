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

    record Fee(long cents) {}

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
