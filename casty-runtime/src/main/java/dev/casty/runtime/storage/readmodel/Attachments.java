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
 */
public record Attachments(@Nullable ViewRow row, List<LogRecord> events, List<RequestRow> requests, boolean erases) {
    public static final Attachments NONE = new Attachments(null, List.of(), List.of(), false);

    /** Returns the attachments of this entry and a later one together. */
    public Attachments then(Attachments later) {
        if (this == NONE || later == NONE) {
            return this == NONE ? later : this;
        }
        return new Attachments(
                later.row == null ? row : later.row,
                Stream.concat(events.stream(), later.events.stream()).toList(),
                Stream.concat(requests.stream(), later.requests.stream()).toList(),
                erases || later.erases);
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
