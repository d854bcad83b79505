package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A named actor without a state. After a restart, only the spec that its senders store can bring it back. */
@Actor
final class Printer {
    record Print(int number) {}

    private final Service service;

    Printer(@Provided Service service) {
        this.service = service;
    }

    @On
    void print(Print job) {
        service.call(job.number());
    }
}
