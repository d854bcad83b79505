package dev.casty.runtime.durable.schedule;

import dev.casty.ActorRef;
import dev.casty.Result;
import dev.casty.schedule.Cron;
import dev.casty.schedule.ScheduleStatus;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedContext;
import java.time.Instant;
import java.util.Optional;

/**
 * The durable actor that runs one schedule. It commits each time together with the call for it, so no crash repeats or
 * loses a time. It reads the expression from the node on which it runs, and rests while that has none.
 */
final class ScheduleActor {
    private static final String REMINDER = "due";

    final ScheduleProgress progress = new ScheduleProgress();
    private final String name;
    private final ScheduleServices services;

    /** Asks the actor to do what is due, and to report. Idempotent. */
    record Ensure() {}

    /** The message of its reminder. */
    record Due() {}

    ScheduleActor(String name, ScheduleServices services) {
        this.name = name;
        this.services = services;
    }

    ScheduleReport ensure(Context ctx) {
        advance(ctx);
        var cron = services.declared().cronOf(name);
        var next = cron.equals(Cron.NEVER) ? Optional.<Instant>empty() : Optional.of(progress.next(cron));
        return new ScheduleReport(
                new ScheduleStatus(name, cron, progress.lastRun(), next, ctx.openCalls() > 0), progress.until());
    }

    void onResult(Result<?> result, Context ctx) {
        var time = progress.lastRun().orElseThrow();
        switch (result) {
            case Result.Done<?> _ -> {}
            case Result.Refused<?> refused -> services.refused(name, time, "it was refused: " + refused.reason());
            case Result.Unknown<?> _ -> services.refused(name, time, "its call has ended without a result");
        }
        advance(ctx);
    }

    /** Starts the run that is due, unless one is open, or else sets the reminder for the next. */
    void advance(Context ctx) {
        var cron = services.declared().cronOf(name);
        if (cron.equals(Cron.NEVER)) {
            ctx.cancelReminder(REMINDER);
            return;
        }
        var now = Instant.ofEpochMilli(ctx.clock().millis());
        progress.observe(cron, now);
        if (ctx.openCalls() > 0) {
            return;
        }
        var declared = services.declared().find(name).orElseThrow();
        var due = progress.take(cron, declared.schedule().catchUp(), now);
        if (due.isPresent()) {
            ctx.cancelReminder(REMINDER);
            ctx.call(
                    declared.receiver(ctx.system()),
                    declared.schedule().message().apply(due.get()));
        } else {
            ctx.remind(progress.next(cron));
        }
    }

    /** The context, as the annotation processor would generate it. */
    static final class Context extends GeneratedContext<ScheduleActorType.Ref> {
        Context(ActorCell cell, ScheduleActorType.Ref self) {
            super(cell, self);
        }

        private void call(ActorRef receiver, Object message) {
            callActor(receiver, message);
        }

        private void remind(Instant time) {
            remindOnce(REMINDER, time, new Due());
        }
    }
}
