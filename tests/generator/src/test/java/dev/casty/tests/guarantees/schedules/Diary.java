package dev.casty.tests.guarantees.schedules;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.schedule.Schedule;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Program;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Records the times of two schedules that run every minute. Its handlers fail while the external system is down. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "diary", idle = "3s")
public final class Diary {
    public static final String CATCHING_UP = "catching-up";
    public static final String SKIPPING = "skipping";

    /** How long a run takes, so that a fault can interrupt it. */
    private static final int RUN_MILLIS = 10;

    public record CatchUp(Instant time) {}

    public record Skip(Instant time) {}

    public record Read() {}

    private final World world;

    List<Instant> catchingUp = new ArrayList<>();
    List<Instant> skipping = new ArrayList<>();

    Diary(@Provided World world) {
        this.world = world;
    }

    @On
    @Schedule(name = CATCHING_UP, cron = "* * * * *", zone = "UTC", catchUp = true)
    void catchUp(CatchUp run, DiaryContext ctx) {
        if (Runs.isRefused(run.time())) {
            ctx.refuse(new IllegalStateException("closed at " + run.time()));
            return;
        }
        catchingUp.add(run.time());
        work(ctx);
    }

    @On
    @Schedule(name = SKIPPING, cron = "* * * * *", zone = "UTC")
    void skip(Skip run, DiaryContext ctx) {
        skipping.add(run.time());
        work(ctx);
    }

    private void work(DiaryContext ctx) {
        world.attach(ctx.system());
        world.block(ctx.system(), RUN_MILLIS);
        world.requireExternalSystem();
    }

    @On
    Runs read(Read query) {
        return new Runs(List.copyOf(catchingUp), List.copyOf(skipping));
    }
}
