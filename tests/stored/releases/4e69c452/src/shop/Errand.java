package shop;

import dev.casty.annotation.*;
import dev.casty.saga.StepId;

/** A saga with the default retention and no result. Two of the stored errands hold the permits of a killed process. */
@Saga
@Keyed("errand")
public abstract class Errand {
    public record Go(boolean blocks) {}

    boolean blocks;

    Errand(int number) {}

    @Start
    void go(Go order) {
        blocks = order.blocks();
    }

    @Step(pointOfNoReturn = true)
    @Limit(name = "couriers", concurrent = 2)
    void carry(@Provided World world, StepId id) {
        if (blocks) {
            world.facts.put(id.toString(), "");
        }
    }

    @Step
    void report() {}
}
