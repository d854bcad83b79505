package dev.casty.tests.sagas;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;

@Actor
@Durable
@Keyed("sagas.subscriber")
final class Subscriber {
    record Notify() {}

    record NotifyWithin(Duration timeout) {}

    private final int number;
    int results;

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

    @OnResult(Postman.class)
    void sent(Postman.Mail mail, Result<Void> result) {
        results++;
    }
}
