package dev.casty.runtime.durable.effects.outbox;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.CallTable;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the wake time of a caller whose calls have deadlines and promised replies, and now and then asks for those
 * replies. Confined to the actor's thread.
 *
 * <p>The checks are needed because an older version can take over the receiver of such a call, and then stores its
 * reply without announcing it. They follow at doubling intervals while the caller is in memory, and about once a day
 * after that. Calls without a deadline need none, because older versions refuse their receivers' states.
 */
final class PromiseChecks {
    private static final long FIRST_MILLIS = 10_000;

    /** Almost 23 hours. */
    private static final long LONGEST_MILLIS = FIRST_MILLIS << 13;

    /**
     * A new activation makes the checks that have become due within this time, since it may have been woken for them.
     */
    private static final long RECENT_MILLIS = 60_000;

    /** Limits how often all calls are visited. */
    private static final long MIN_PAUSE_MILLIS = 1_000;

    private static final long CLOCK_TOLERANCE_MILLIS = 1_000;

    private final Activation activation;
    private final CallTable table;
    private final Collection<OpenCall> open;
    private long lastRunMillis;
    private long nextRunMillis = WakeTime.NEVER;

    /** {@code open} is a view of the caller's calls. */
    PromiseChecks(Activation activation, Collection<OpenCall> open) {
        this.activation = activation;
        this.open = open;
        table = activation.parts.calls();
        lastRunMillis = activation.wallMillis() - RECENT_MILLIS;
        if (table.wakeMillis() != WakeTime.NEVER) {
            nextRunMillis = 0;
        }
    }

    void promised(OpenCall call) {
        if (call.hasDeadline) {
            long now = activation.wallMillis();
            nextRunMillis = Math.min(nextRunMillis, Math.min(now + FIRST_MILLIS, deadlineOf(call, now)));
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
            if (checkAfter(lastRunMillis, call, FIRST_MILLIS) <= now) {
                call.inquire();
            }
            next = Math.min(next, Math.min(checkAfter(now, call, FIRST_MILLIS), deadlineOf(call, now)));
        }
        lastRunMillis = now;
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
            next = Math.min(next, Math.min(checkAfter(now, call, LONGEST_MILLIS), deadline));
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

    /** Returns the first check of a call after a time. The schedule depends only on the stored time of the promise. */
    private static long checkAfter(long millis, OpenCall call, long firstMillis) {
        long promised = call.stored().promisedMillis();
        long age = millis - promised;
        if (age < firstMillis) {
            return promised + firstMillis;
        }
        return promised
                + (age < LONGEST_MILLIS
                        ? 2 * FIRST_MILLIS * Long.highestOneBit(age / FIRST_MILLIS)
                        : LONGEST_MILLIS * (age / LONGEST_MILLIS + 1));
    }
}
