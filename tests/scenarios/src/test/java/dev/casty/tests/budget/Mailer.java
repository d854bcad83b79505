package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;

/** A keyed actor without any state of its own. */
@Actor
@Keyed("budget.mailer")
final class Mailer {
    static final int MAX_REMINDERS = 4;

    record Bill() {}

    record Reminder() {}

    private final int number;
    private final Service service;

    Mailer(int number, @Provided Service service) {
        this.number = number;
        this.service = service;
    }

    @On
    void send(Bill mail) {
        service.call(number);
    }

    @On
    @Retry(maxAttempts = MAX_REMINDERS, initialBackoff = "2m", maxBackoff = "2m")
    void send(Reminder mail) {
        service.call(number);
    }
}
