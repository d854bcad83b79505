package dev.casty.tests.schedule;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.schedule.Schedule;
import java.time.Instant;

/** A non-durable scheduled handler whose work the test provides. */
@Actor(refusals = Chore.Rejected.class)
@Keyed("chore")
final class Chore {
    static final String NAME = "chore";

    record Run(Instant time) {}

    interface Work {
        void run(Instant time, ChoreContext ctx);
    }

    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rejected(String message) {
            super(message);
        }
    }

    private final Work work;

    Chore(@Provided Work work) {
        this.work = work;
    }

    @On
    @Schedule(name = NAME, cron = "* * * * *", zone = "UTC")
    void run(Run run, ChoreContext ctx) {
        work.run(run.time(), ctx);
    }
}
