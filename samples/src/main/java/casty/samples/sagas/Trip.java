package casty.samples.sagas;

import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepId;
import java.util.ArrayList;
import java.util.List;

// region trip
@Saga
@Keyed("trip")
abstract class Trip {
    record Plan(String city) {}

    String city = "";
    List<String> legs = new ArrayList<>();

    Trip(String id) {}

    @Start
    void plan(Plan plan) {
        city = plan.city();
    }

    @Step(undo = "cancel")
    void flight(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @Step(undo = "cancel")
    void hotel(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @Step(timeout = "10m", undo = "cancel")
    void car(@Provided Agencies agencies, StepId id) {
        legs.add(agencies.book(id, city));
    }

    @End
    List<String> itinerary() {
        return List.copyOf(legs);
    }

    void cancel(@Provided Agencies agencies, StepId id) {
        agencies.cancel(id);
    }
}
// endregion trip
