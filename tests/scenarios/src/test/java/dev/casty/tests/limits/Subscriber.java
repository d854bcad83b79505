package dev.casty.tests.limits;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Actor
@Durable
@Keyed("limits.subscriber")
final class Subscriber {
    record Notify() {}

    record NotifyWithin(Duration timeout) {}

    record Grow(int bytes) {}

    record GetResults() {}

    private final int number;
    String profile = "";
    List<String> results = new ArrayList<>();

    Subscriber(int number) {
        this.number = number;
    }

    @On
    void send(Notify notify, SubscriberContext ctx) {
        ctx.deliverTo(PostmanRef.of(ctx, number)).send(new Postman.Mail(number));
    }

    @On
    void call(NotifyWithin notify, SubscriberContext ctx) {
        ctx.call(PostmanRef.of(ctx, number), new Postman.Mail(number), notify.timeout());
    }

    @On
    void grow(Grow grow) {
        profile = "x".repeat(grow.bytes());
    }

    @On
    List<String> results(GetResults query) {
        return List.copyOf(results);
    }

    @OnResult(Postman.class)
    void sent(Postman.Mail mail, Result<Void> result) {
        results.add(result.getClass().getSimpleName());
    }
}
