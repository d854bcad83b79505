package dev.casty.tests.handover.bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A slow receiver that is not durable. All processes append their mails to one file, which orders them. */
@Actor
@Keyed("handover_mailer")
final class Mailer {
    record Mail(int number) {}

    record Sent(int number) {}

    record Receipt() {}

    private final String channel;

    Mailer(String channel) {
        this.channel = channel;
    }

    @On
    Sent send(Mail mail) throws IOException, InterruptedException {
        var line = channel + " " + mail.number() + " " + System.getProperty("bank.instance") + "\n";
        Files.writeString(Path.of(System.getProperty("bank.mails")), line, StandardOpenOption.APPEND);
        Thread.sleep(75);
        return new Sent(mail.number());
    }

    @On
    void print(Receipt receipt) throws InterruptedException {
        Thread.sleep(1_000);
    }
}
