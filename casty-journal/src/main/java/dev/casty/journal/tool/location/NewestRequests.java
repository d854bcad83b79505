package dev.casty.journal.tool.location;

import dev.casty.runtime.storage.request.RequestRow;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Collects the rows of one actor's requests that expire last, up to a limit, and counts all of them. */
public final class NewestRequests implements Consumer<RequestRow> {
    private static final Comparator<RequestRow> BY_EXPIRY =
            Comparator.comparingLong(RequestRow::expiresMillis).thenComparing(RequestRow::id);

    private final PriorityQueue<RequestRow> kept = new PriorityQueue<>(BY_EXPIRY);
    private final int limit;
    private long count;

    NewestRequests(int limit) {
        this.limit = limit;
    }

    @Override
    public void accept(RequestRow row) {
        count++;
        kept.add(row);
        if (kept.size() > limit) {
            kept.remove();
        }
    }

    /** Returns the rows within the limit, oldest first. */
    public List<RequestRow> rows() {
        return kept.stream().sorted(BY_EXPIRY).toList();
    }

    /** Returns the number of all rows. */
    public long count() {
        return count;
    }

    /** Returns the number of rows beyond the limit. */
    public long omitted() {
        return count - kept.size();
    }
}
