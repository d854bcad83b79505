package shop;

import dev.casty.Result;
import dev.casty.annotation.*;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A saga with every kind of step. Two of the stored trips began before {@code insurance} was retired. */
@Saga
@Keyed("trip")
@RequestRetention(time = "62000d")
public abstract class Trip {
    /**
     * The script's words turn conditional steps on. {@code hold:STEP} made a step fail while the data was written,
     * {@code fail:STEP} makes it fail always, and {@code refuse:STEP} refuses it. {@code -STEP} is a step's undo
     * method.
     */
    public record Plan(String script) {}

    public record Approve(String by) {}

    public record Accept() {}

    public record Sign() {}

    public record Read() {}

    private final String name;
    List<String> script = new ArrayList<>();
    List<String> trail = new ArrayList<>();

    Trip(String name) {
        this.name = name;
    }

    @Start
    void plan(Plan plan) {
        script.addAll(List.of(plan.script().split(" ")));
    }

    @Step(undo = "cancel")
    void flight(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Retired
    @Step(undo = "cancel")
    void insurance(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Step(when = "hasSeat", undo = "nothing", optional = true, timeout = "1d")
    void seat(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Await(when = "hasApproval", timeout = "62000d")
    void approval(Approve approval) {
        trail.add(approval.by());
    }

    @Await(when = "hasOffer", timeout = "1d")
    void offer(Accept acceptance) {}

    @Sleep(when = "hasNight")
    Duration night() {
        return Duration.ofDays(1);
    }

    @Sleep(when = "hasSeason")
    Instant season() {
        return Instant.parse("2200-01-01T00:00:00Z");
    }

    @Step(when = "hasRooms", undo = "release")
    void rooms(TripContext ctx) {
        var agency = AgencyRef.of(ctx, name);
        ctx.call(agency, new Agency.Book(1, script.contains("sold-out") ? Agency.Reply.REFUSAL : Agency.Reply.NOW));
        if (script.contains("fan-out")) {
            ctx.call(agency, new Agency.Book(2, Agency.Reply.LATER));
            ctx.call(agency, new Agency.Book(3, Agency.Reply.DOWN));
        }
    }

    @StableName("car")
    @Step(undo = "cancel", timeout = "1d")
    void vehicle(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Step(pointOfNoReturn = true)
    @Limit(name = "bank", concurrent = 50)
    void pay(@Provided World world, StepId id) {
        work(world, id, id.step());
    }

    @Await(when = "hasReceipt")
    void receipt(Sign signature) {}

    @End
    String itinerary() {
        return String.join(" ", trail);
    }

    void cancel(@Provided World world, StepId id) {
        work(world, id, "-" + id.step());
    }

    void nothing() {}

    void release(TripContext ctx) {
        ctx.call(
                AgencyRef.of(ctx, name),
                new Agency.Book(-1, script.contains("slow-release") ? Agency.Reply.LATER : Agency.Reply.NOW));
    }

    @OnResult(Agency.class)
    void booked(Agency.Book call, Result<String> result) {
        trail.add(result instanceof Result.Done ? (call.number() < 0 ? "-rooms" : "room") : "no-room");
    }

    @On
    String read(Read query) {
        return itinerary();
    }

    private void work(World world, StepId id, String step) {
        if (script.contains("hold:" + step)) {
            world.facts.put("same-step-" + name, id.toString());
        } else if (script.contains("fail:" + step)) {
            throw new IllegalStateException("not yet");
        } else if (script.contains("refuse:" + step)) {
            throw new StepRefusedException("none left");
        }
        world.step(name, step);
        trail.add(step);
    }

    boolean hasSeat() {
        return script.contains("seat");
    }

    boolean hasApproval() {
        return script.contains("approval");
    }

    boolean hasOffer() {
        return script.contains("offer");
    }

    boolean hasNight() {
        return script.contains("night");
    }

    boolean hasSeason() {
        return script.contains("season");
    }

    boolean hasRooms() {
        return script.contains("rooms");
    }

    boolean hasReceipt() {
        return script.contains("receipt");
    }
}
