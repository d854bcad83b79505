package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.journal.query.RidingLoads.Load;
import dev.casty.postgres.journal.request.RequestKey;
import dev.casty.postgres.journal.request.RequestLookup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loads that ride with one batch of entries. They are sent once, and the readers get those that remain unanswered:
 * large or incomplete states, large replies, and all loads of a batch that has failed. For the writer thread.
 */
public final class LoadBatch {
    /** The commit waits for these reads, so they are bounded in number and in size. */
    private static final int MAX_STATES = 64;

    private static final long MAX_STATE_BYTES = 128 << 10;
    private static final int MAX_REQUESTS = 256;

    /** Holds no queries, because a reader may complete them with large results while the writer is stalled. */
    private final List<Load> loads;

    private final List<Load> states = new ArrayList<>();
    private final List<String> stateKeys = new ArrayList<>();
    private final List<Load> requests = new ArrayList<>();
    private final List<RequestKey> requestKeys = new ArrayList<>();
    private final Set<String> actors = new HashSet<>();

    private boolean isSent;
    private boolean isCommitted;
    private @Nullable BatchStateRead read;
    private @Nullable RequestLookup lookup;

    public LoadBatch(List<Load> loads) {
        this.loads = loads;
        loads.forEach(this::add);
    }

    private void add(Load load) {
        var query = load.peek();
        if (query != null) {
            actors.add(query.key());
        }
        if (query instanceof StateQuery state && states.size() < MAX_STATES) {
            states.add(load);
            stateKeys.add(state.key());
        } else if (query instanceof RequestQuery request && requests.size() < MAX_REQUESTS) {
            requests.add(load);
            requestKeys.add(request.requestKey());
        }
    }

    /** Returns the number of actors that wait for these loads, each of which is likely to write next. */
    public int actors() {
        return actors.size();
    }

    /** Returns the queries to send with the batch, or none if they have been sent before. */
    public List<Piggyback> takeQueries() {
        read = isSent || states.isEmpty() ? null : new BatchStateRead(stateKeys, MAX_STATE_BYTES);
        lookup = isSent || requests.isEmpty() ? null : new RequestLookup(requestKeys);
        isSent = true;
        isCommitted = false;
        return Stream.<Piggyback>concat(Stream.ofNullable(read), Stream.ofNullable(lookup))
                .toList();
    }

    /** Accepts the results of the last queries. A batch that isn't written may have reached outdated tables. */
    public void committed() {
        isCommitted = true;
    }

    /** Completes the loads that have a result, and diverts the others. */
    public void finish(RidingLoads riding) {
        if (isCommitted && read != null) {
            completeStates(read);
        }
        if (isCommitted && lookup != null) {
            completeRequests(lookup);
        }
        loads.forEach(riding::divert);
    }

    private void completeStates(BatchStateRead result) {
        for (int i = 0; i < result.completeStates(); i++) {
            try {
                var state = result.state(i);
                if (state.isWhole() && states.get(i).take() instanceof StateQuery query) {
                    query.complete(state.stored());
                }
            } catch (JournalException _) {
                // A reader finds the same damage, and reports it.
            }
        }
    }

    private void completeRequests(RequestLookup result) {
        for (int i = 0; i < requests.size(); i++) {
            if (result.isAnswered(requestKeys.get(i)) && requests.get(i).take() instanceof RequestQuery query) {
                query.completeFrom(result);
            }
        }
    }
}
