package bank;

import dev.casty.annotation.*;
import dev.casty.saga.StepId;

/** A saga that is deleted soon after its end, so that its key can have several runs. */
@Saga
@Keyed("errand")
@RequestRetention(time = "1s")
public abstract class Errand {
    public record Go(String run, boolean holds) {}

    Go order;

    Errand(String name) {}

    @Start
    void go(Go start) {
        order = start;
    }

    @Step
    void fetch(@Provided World world, StepId id) {
        world.facts.putIfAbsent("same-run-" + order.run(), id.toString());
    }
}
