package dev.casty.dashboard;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.saga.StepRefusedException;

/** A saga that waits for an operator, because its last step is always refused. */
@Saga
@Keyed("parcel")
abstract class Parcel {
    record Send(String refusal) {}

    String refusal = "";

    Parcel(String id) {}

    @Start
    void send(Send send) {
        refusal = send.refusal();
    }

    @Step(undo = "unpack")
    void pack() {}

    @Step(pointOfNoReturn = true)
    void ship() {}

    @Step
    void invoice() {
        throw new StepRefusedException(refusal);
    }

    void unpack() {}
}
