package dev.casty.tests.limits;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Limit;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.util.concurrent.atomic.AtomicInteger;

@Saga
@Keyed(value = "limits.quote", idle = "1s")
abstract class Quote {
    record Request(int bytes) {}

    String document = "";

    Quote(int number) {}

    @Start
    void request(Request request) {
        document = "x".repeat(request.bytes());
    }

    @Step(timeout = "10s")
    @Limit(name = "prices", starts = 2, per = "1s")
    void price(@Provided AtomicInteger lookups) {
        lookups.incrementAndGet();
    }
}
