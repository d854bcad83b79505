package dev.casty.tests.guarantees.pools;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.pool.Pool;
import dev.casty.tests.guarantees.execution.Client;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;

/** A worker of the pool, which reports each job to the {@link JobLog}. */
@Actor
@Pool(name = "presses", size = Press.SIZE, queue = 4)
public final class Press {
    static final int SIZE = 2;

    /** Keeps a worker busy for the given time. */
    public record Print(int job, int millis, boolean fails) {}

    /** Adds an order to the {@link Tally}. */
    public record Count(int job, int order) {}

    private final World world;

    Press(@Provided World world) {
        this.world = world;
    }

    /** Replies with the number of the job. */
    @On
    int print(Print print, PressContext ctx) {
        world.attach(ctx.system());
        world.jobs().run(ctx.system(), print.job(), () -> {
            if (print.millis() > 0) {
                world.block(ctx.system(), print.millis());
            }
        });
        if (print.fails()) {
            throw new InjectedFailure(false);
        }
        return print.job();
    }

    @On
    int count(Count count, PressContext ctx) {
        var tally = TallyRef.of(ctx);
        world.jobs().run(ctx.system(), count.job(), () -> tally.ask(new Tally.Add(count.order()), Client.ASK_TIMEOUT));
        return count.job();
    }
}
