package dev.casty.postgres;

import dev.casty.annotation.Await;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;

/** A saga that ends when it gets a signal. */
@Saga
@Keyed("approval")
abstract class Approval {
    record Request() {}

    record Approve() {}

    Approval(int number) {}

    @Start
    void request(Request request) {}

    @Await(timeout = "1h")
    void approve(Approve signal) {}

    @End
    String result() {
        return "approved";
    }
}
