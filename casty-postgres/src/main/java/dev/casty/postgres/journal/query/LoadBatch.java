package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.database.TableFormat;
import dev.casty.postgres.journal.query.RidingLoads.Load;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loads that ride with one batch of entries. They are sent once, and the readers get those that remain unanswered:
 * large states, and all loads of a batch that has failed. For the writer thread.
 */
public final class LoadBatch {
    /** The commit waits for these reads, so they are bounded in number and in size. */
    private static final int MAX_LOADS = 64;

    private static final long MAX_BYTES = 128 << 10;

    private final List<Load> loads;
    private boolean isSent;
    private @Nullable BatchStateRead read;
    private int answered;

    public LoadBatch(List<Load> loads) {
        this.loads = loads.stream().filter(Load::isWaiting).toList();
    }

    /** Returns the query to send with the batch, or null if there are no loads or they have been sent before. */
    public @Nullable Piggyback takeQuery(TableFormat format) {
        read = isSent || loads.isEmpty()
                ? null
                : new BatchStateRead(
                        format, loads.stream().limit(MAX_LOADS).map(Load::key).toList(), MAX_BYTES);
        isSent = true;
        return read;
    }

    /** Accepts the result of the last query. A batch that isn't written may have reached outdated tables. */
    public void committed() {
        answered = read == null ? 0 : read.completeStates();
    }

    /** Completes the loads that have a result, and diverts the others. */
    public void finish(RidingLoads riding) {
        var result = read;
        for (int i = 0; result != null && i < answered; i++) {
            try {
                loads.get(i).complete(result.state(i));
            } catch (JournalException e) {
                // A reader finds the same damage, and reports it.
            }
        }
        loads.forEach(riding::divert);
    }
}
