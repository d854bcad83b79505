package dev.casty.tests.telemetry;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import java.util.ArrayList;
import java.util.List;

/** Answers a request in the way that the request prescribes. */
@Actor
@Durable
@Keyed("measured-vendor")
final class Vendor {
    enum Answer {
        PRICE,
        REFUSAL,
        EXCEPTION,
        LATER
    }

    record Quote(Answer answer) {}

    record RefuseAll() {}

    record Poison() {}

    final String name;
    List<ReplyTo<Integer>> waiting = new ArrayList<>();

    Vendor(String name) {
        this.name = name;
    }

    @On
    void quote(Quote request, ReplyTo<Integer> reply) {
        switch (request.answer()) {
            case PRICE -> reply.send(3);
            case REFUSAL -> reply.fail(new IllegalStateException("sold out"));
            case EXCEPTION -> throw new IllegalStateException("on purpose");
            case LATER -> waiting.add(reply);
        }
    }

    @On
    void refuseAll(RefuseAll order) {
        waiting.forEach(each -> each.fail(new IllegalStateException("closed")));
        waiting.clear();
    }

    @On
    @Retry(maxAttempts = 3)
    void poison(Poison message) {
        throw new IllegalStateException("on purpose");
    }

    @On
    void bought(Buyer.Bought event) {}
}
