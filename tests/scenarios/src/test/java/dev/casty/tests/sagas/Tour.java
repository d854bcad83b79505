package dev.casty.tests.sagas;

import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import java.util.ArrayList;
import java.util.List;

@Saga
@Keyed("sagas.tour")
abstract class Tour {
    record Plan(String city) {}

    String city = "";
    List<String> legs = new ArrayList<>();

    Tour(String id) {}

    @Start
    void plan(Plan plan) {
        city = plan.city();
    }

    @Step(undo = "cancel")
    void flight(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @Step(undo = "cancel", timeout = "10m")
    void hotel(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @Step(undo = "cancel", when = "needsCar")
    void car(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @End
    List<String> legs() {
        return legs;
    }

    boolean needsCar() {
        return !city.equals("Venice");
    }

    void cancel(@Provided Agencies agencies, StepId id) {
        agencies.cancel(id);
    }
}
