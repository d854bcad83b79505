package dev.casty.runtime.storage.readmodel;

import dev.casty.runtime.storage.request.RequestRow;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that are committed with a journal entry, outside the actor's state.
 *
 * @param row the actor's new row, or null if it is unchanged
 * @param events the events to log, oldest first
 * @param requests the requests that the entry answers
 * @param erases whether the entry is an erasure, after which nothing may remain of the actor's earlier rows
 * @param wakeHeldUntilMillis 0, unless the entry's wake time only guards the work of a running actor against a crash.
 *     The actor then needs no wake-up before this time, and will probably have written another entry by then. A new
 *     owner may wake it at once
 */
public record Attachments(
        @Nullable ViewRow row,
        List<LogRecord> events,
        List<RequestRow> requests,
        boolean erases,
        long wakeHeldUntilMillis) {
    public static final Attachments NONE = new Attachments(null, List.of(), List.of(), false);

    public Attachments(@Nullable ViewRow row, List<LogRecord> events, List<RequestRow> requests, boolean erases) {
        this(row, events, requests, erases, 0);
    }

    public Attachments withWakeHeldUntil(long millis) {
        return millis == wakeHeldUntilMillis ? this : new Attachments(row, events, requests, erases, millis);
    }

    /** Whether there is anything to store. */
    public boolean hasRows() {
        return row != null || !events.isEmpty() || !requests.isEmpty() || erases;
    }

    /** Returns the attachments of this entry and a later one together. */
    public Attachments then(Attachments later) {
        if (!hasRows() || !later.hasRows()) {
            return hasRows() ? withWakeHeldUntil(later.wakeHeldUntilMillis) : later;
        }
        return new Attachments(
                later.row == null ? row : later.row,
                Stream.concat(events.stream(), later.events.stream()).toList(),
                Stream.concat(requests.stream(), later.requests.stream()).toList(),
                erases || later.erases,
                later.wakeHeldUntilMillis);
    }

    /** Estimates the size in memory. */
    public long bytes() {
        long bytes = row == null ? 0 : row.bytes();
        for (var each : events) {
            bytes += each.bytes();
        }
        for (var each : requests) {
            bytes += each.bytes();
        }
        return bytes;
    }
}
