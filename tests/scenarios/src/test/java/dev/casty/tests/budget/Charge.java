package dev.casty.tests.budget;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;

/** A saga whose only step depends on a service that may be down. */
@Saga
@Keyed("budget.charge")
abstract class Charge {
    record Begin() {}

    private final int number;
    private final Service service;

    Charge(int number, @Provided Service service) {
        this.number = number;
        this.service = service;
    }

    @Start
    void begin(Begin order) {}

    @Step
    void charge(StepId id) {
        service.call(number);
    }
}
