package dev.casty.tests.limits;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Limit;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.util.concurrent.CompletionStage;

@Actor
@Keyed("limits.postman")
final class Postman {
    record Mail(int number) {}

    private final MailServer server;

    Postman(int number, @Provided MailServer server) {
        this.server = server;
    }

    @On
    @Limit(name = "mail", concurrent = 4, starts = 10, per = "10s")
    @Retry(initialBackoff = "100ms", maxBackoff = "1s")
    CompletionStage<Void> send(Mail mail, PostmanContext ctx) {
        return server.send(mail.number(), ctx.clock().millis());
    }
}
