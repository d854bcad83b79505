package dev.casty.tests.budget;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/** A saga whose step has a long backoff, and whose undo method is recorded as served. */
@Saga
@Keyed("budget.trip")
abstract class Trip {
    record Begin() {}

    private final int number;
    private final Service service;

    Trip(int number, @Provided Service service) {
        this.number = number;
        this.service = service;
    }

    @Start
    void begin(Begin order) {}

    @Step(undo = "cancel")
    @Retry(initialBackoff = "1h", maxBackoff = "1h")
    void book(StepId id) {
        service.call(number);
    }

    void cancel(StepId id) {
        service.served.add(number);
    }
}
