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

    record Plain(String name) {}

    int tests;

    Lab(String id) {}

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
