package dev.casty.runtime.durable.effects.outbox;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.CallTable;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the wake time of a caller at the first deadline of its calls with promised replies. Such calls need no running
 * actor until then. Confined to the actor's thread.
 */
final class PromisedDeadlines {
    /** Limits how often all calls are visited. */
    private static final long MIN_PAUSE_MILLIS = 1_000;

    private static final long CLOCK_TOLERANCE_MILLIS = 1_000;

    private final Activation activation;
    private final CallTable table;
    private final Collection<OpenCall> open;
    private long nextRunMillis = WakeTime.NEVER;

    /** {@code open} is a view of the caller's calls. */
    PromisedDeadlines(Activation activation, Collection<OpenCall> open) {
        this.activation = activation;
        this.open = open;
        table = activation.parts.calls();
        if (table.wakeMillis() != WakeTime.NEVER) {
            nextRunMillis = 0;
        }
    }

    void promised(OpenCall call) {
        if (call.hasDeadline) {
            nextRunMillis = Math.min(nextRunMillis, deadlineOf(call, activation.wallMillis()));
            table.checkAt(nextRunMillis);
        }
    }

    /** Called whenever the actor is woken. */
    void runIfDue() {
        long now = activation.wallMillis();
        if (nextRunMillis > now) {
            return;
        }
        var calls = promisedWithDeadline();
        long next = WakeTime.NEVER;
        for (var call : calls) {
            next = Math.min(next, deadlineOf(call, now));
        }
        nextRunMillis = Math.max(next, now + MIN_PAUSE_MILLIS);
        if (!calls.isEmpty()) {
            table.checkAt(nextRunMillis);
            table.writeSoon();
            activation.write();
        }
    }

    /** From now on only the wall clock measures the deadlines, so they are corrected for its jumps. */
    void beforePassivation() {
        long now = activation.wallMillis();
        long next = WakeTime.NEVER;
        for (var call : promisedWithDeadline()) {
            long deadline = deadlineOf(call, now);
            if (Math.abs(deadline - call.stored().deadlineMillis()) > CLOCK_TOLERANCE_MILLIS) {
                table.moveDeadline(call.stored(), deadline);
            }
            next = Math.min(next, deadline);
        }
        if (next != WakeTime.NEVER) {
            table.checkAt(next);
            table.writeSoon();
            activation.system.wakeControl().observeClock();
            activation.wakeIfClockFallsBelow(now);
        }
    }

    private List<OpenCall> promisedWithDeadline() {
        return open.stream()
                .filter(each -> each.hasDeadline && each.isPromised())
                .toList();
    }

    private static long deadlineOf(OpenCall call, long nowMillis) {
        return nowMillis + TimeUnit.NANOSECONDS.toMillis(call.nanosLeft());
    }
}
