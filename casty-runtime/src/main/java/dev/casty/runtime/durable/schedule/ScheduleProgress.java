package dev.casty.runtime.durable.schedule;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.schedule.Cron;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one schedule, which decides what time runs next. Every time up to {@code until} has run or was
 * skipped. That mark never decreases, so setting the clock back repeats nothing.
 *
 * <p>A changed expression applies from the moment at which it is first seen, like a new schedule. The times that the
 * previous one has missed until then still run.
 */
final class ScheduleProgress {
    private static final int PARTS = 5;
    private static final long NO_TIME = Long.MIN_VALUE;

    /** The expression of the times that follow {@link #until}; {@link Cron#NEVER} before the start. */
    private Cron cron = Cron.NEVER;

    private Instant until = Instant.EPOCH;

    /** The end of {@link #cron}'s times, if another expression has replaced it. */
    private @Nullable Instant changedAt;

    private @Nullable Instant lastRun;

    /** Notes the expression that applies now. Call it before the methods that take the same one. */
    void observe(Cron current, Instant now) {
        if (cron.equals(current)) {
            changedAt = null;
        } else if (changedAt == null) {
            changedAt = now.isAfter(until) ? now : until;
        }
        completeChange(current);
    }

    private void completeChange(Cron current) {
        if (changedAt != null && cron.next(until).isAfter(changedAt)) {
            cron = current;
            until = changedAt.isAfter(until) ? changedAt : until;
            changedAt = null;
        }
    }

    /** Returns the earliest time that has neither run nor been skipped. */
    Instant next(Cron current) {
        return after(until, current);
    }

    private Instant after(Instant time, Cron current) {
        var next = cron.next(time);
        if (changedAt == null || !next.isAfter(changedAt)) {
            return next;
        }
        return current.next(time.isAfter(changedAt) ? time : changedAt);
    }

    /** Returns the time that is due, if any, and counts it as run. */
    Optional<Instant> take(Cron current, boolean catchesUp, Instant now) {
        var earliest = next(current);
        if (earliest.isAfter(now)) {
            return Optional.empty();
        }
        until = catchesUp ? earliest : latest(earliest, current, now);
        lastRun = until;
        var time = until;
        completeChange(current);
        return Optional.of(time);
    }

    /** Searches backward in growing steps, because the clock may have jumped by millions of times. */
    private Instant latest(Instant earliest, Cron current, Instant now) {
        var window = Duration.ofMinutes(1);
        while (after(now.minus(window), current).isAfter(now)) {
            window = window.multipliedBy(2);
        }
        var latest = earliest;
        for (var time = after(now.minus(window), current); !time.isAfter(now); time = after(time, current)) {
            latest = time;
        }
        return latest;
    }

    Instant until() {
        return until;
    }

    Optional<Instant> lastRun() {
        return Optional.ofNullable(lastRun);
    }

    void write(Packer out) {
        out.packArrayHeader(PARTS);
        writeCron(out, cron);
        out.packLong(until.toEpochMilli());
        writeTime(out, changedAt);
        writeTime(out, lastRun);
    }

    void read(Unpacker in) {
        int parts = in.unpackArrayHeader();
        if (parts != PARTS) {
            throw new CodecException("the state of a schedule must have " + PARTS + " parts, but had " + parts);
        }
        cron = readCron(in);
        until = Instant.ofEpochMilli(in.unpackLong());
        changedAt = readTime(in);
        lastRun = readTime(in);
    }

    /** Writes two values. */
    static void writeCron(Packer out, Cron cron) {
        out.packString(cron.expression());
        out.packString(cron.zone().getId());
    }

    static Cron readCron(Unpacker in) {
        var expression = in.unpackString();
        var zone = ZoneId.of(in.unpackString());
        return expression.equals(Cron.NEVER.expression()) ? Cron.NEVER : Cron.parse(expression, zone);
    }

    static void writeTime(Packer out, @Nullable Instant time) {
        out.packLong(time == null ? NO_TIME : time.toEpochMilli());
    }

    static @Nullable Instant readTime(Unpacker in) {
        long millis = in.unpackLong();
        return millis == NO_TIME ? null : Instant.ofEpochMilli(millis);
    }
}
