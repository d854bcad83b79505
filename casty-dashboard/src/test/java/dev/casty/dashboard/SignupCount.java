package dev.casty.dashboard;

import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import java.util.concurrent.atomic.AtomicInteger;

@Projection(value = "signups", of = Signup.class)
final class SignupCount {
    final AtomicInteger count = new AtomicInteger();
    final AtomicInteger rebuilds = new AtomicInteger();

    @On
    void registered(Signup.Registered event) {
        count.incrementAndGet();
    }

    @OnRebuild
    void clear() {
        count.set(0);
        rebuilds.incrementAndGet();
    }
}
