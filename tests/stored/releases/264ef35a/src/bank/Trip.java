package bank;

import dev.casty.annotation.*;
import dev.casty.saga.StepId;
import java.util.List;

/**
 * A saga of external steps. In its script, {@code hold:STEP} failed a step while the data was written, and {@code
 * refuse:STEP} refuses it.
 */
@Saga(refusals = Declined.class)
@Keyed("trip")
@RequestRetention(time = "62000d")
public abstract class Trip {
    public record Plan(String script) {}

    private final String name;
    String script = "";

    Trip(String name) {
        this.name = name;
    }

    @Start
    void plan(Plan plan) {
        script = plan.script();
    }

    @Step(undo = "cancel")
    void flight(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Retired(replacedBy = "hotel")
    @Step(undo = "cancel")
    void hostel(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Step(undo = "cancel")
    void hotel(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Step(pointOfNoReturn = true)
    void pay(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    void cancel(@Provided World world, StepId id) {
        work(world, id.forUndo(), "-" + id.step());
    }

    private void work(World world, StepId id, String step) {
        var words = List.of(script.split(" "));
        if (words.contains("hold:" + step)) {
            world.facts.put("same-step-" + name, id.toString());
        }
        if (words.contains("refuse:" + step)) {
            throw new Declined(7);
        }
        world.add(name, step);
    }
}
