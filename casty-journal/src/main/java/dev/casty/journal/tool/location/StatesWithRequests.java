package dev.casty.journal.tool.location;

import static dev.casty.journal.tool.location.DatabaseStates.CLUSTER_SCOPE;

import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.durable.inspection.OfflineRequests;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StateConverter.Warning;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The states of a journal in PostgreSQL, each with its actor's rows from the table of requests, as the source of a copy
 * into storage without that table. An actor that has rows and no state gets a tombstone.
 */
public final class StatesWithRequests extends AmendedStates {
    private static final int MAX_EXAMPLES = 5;

    private final DatabaseStates states;
    private final boolean hasRows;
    private final SequencedSet<String> overfull = new LinkedHashSet<>();

    public StatesWithRequests(DatabaseStates states, JournalLocation target) {
        super(states, target);
        this.states = states;
        hasRows = states.reading().findActorWithRequests() != null;
    }

    @Override
    public void forEach(BiConsumer<String, Stored> visitor) {
        super.forEach(visitor);
        boolean isShared = states.anyKeyMatches(key -> key.startsWith(CLUSTER_SCOPE));
        for (var actor : actorsWithoutState()) {
            var tombstone = OfflineRequests.tombstone(rowsOf(actor), isShared);
            visitor.accept(isShared ? CLUSTER_SCOPE + actor : actor, new Stored(1, List.of(tombstone)));
        }
    }

    @Override
    @Nullable
    Entry amendment(String key, Supplier<StoredState> state, long wakeMillis) {
        var rows = hasRows ? rowsOf(key) : List.<RequestRow>of();
        return rows.isEmpty() && !OfflineRequests.needsTable(state)
                ? null
                : OfflineRequests.change(rows, true, wakeMillis);
    }

    private List<RequestRow> rowsOf(String key) {
        var requests = states.requests(key, OfflineRequests.MAX_IDS);
        if (requests.omitted() > 0) {
            overfull.add(key);
        }
        return requests.rows();
    }

    private Set<String> actorsWithoutState() {
        var found = new TreeSet<String>();
        var previous = new AtomicReference<>("");
        states.reading().forEachRequest(row -> {
            var actor = row.actor();
            if (!actor.equals(previous.getAndSet(actor)) && !states.hasState(actor)) {
                found.add(actor);
            }
        });
        return found;
    }

    /** Returns a warning if an actor that was visited has more ids than a state keeps. */
    public Optional<Warning> warning() {
        var text = "with more than " + Text.number(OfflineRequests.MAX_IDS) + " request ids would keep only the newest,"
                + " because the target has no table for them, so older requests could run twice";
        var examples = overfull.stream().limit(MAX_EXAMPLES).toList();
        return overfull.isEmpty() ? Optional.empty() : Optional.of(new Warning(text, overfull.size(), examples));
    }
}
