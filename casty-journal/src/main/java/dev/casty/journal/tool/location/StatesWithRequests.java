package dev.casty.journal.tool.location;

import static dev.casty.journal.tool.location.DatabaseStates.CLUSTER_SCOPE;

import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.durable.inspection.OfflineRequests;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StateConverter.Warning;
import dev.casty.runtime.storage.journal.StoredStates;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The states of a journal in PostgreSQL, each with its actor's rows from the table of requests, as the source of a copy
 * into storage without that table. An actor that has rows and no state gets a tombstone.
 */
public final class StatesWithRequests implements StoredStates {
    private static final int MAX_EXAMPLES = 5;

    private final DatabaseStates states;
    private final JournalLocation location;
    private final boolean hasRows;
    private final SequencedSet<String> overfull = new LinkedHashSet<>();

    public StatesWithRequests(DatabaseStates states, JournalLocation location) {
        this.states = states;
        this.location = location;
        hasRows = states.reading().findActorWithRequests() != null;
    }

    @Override
    public void forEach(BiConsumer<String, Stored> visitor) {
        states.forEach((key, stored) -> visitor.accept(key, withRequests(key, stored)));
        boolean isShared = states.anyKeyMatches(key -> key.startsWith(CLUSTER_SCOPE));
        for (var actor : actorsWithoutState()) {
            var tombstone = OfflineRequests.tombstone(rowsOf(actor), isShared);
            visitor.accept(isShared ? CLUSTER_SCOPE + actor : actor, new Stored(1, List.of(tombstone)));
        }
    }

    private Stored withRequests(String key, Stored stored) {
        if (!location.isActorKey(key) || stored.entries().isEmpty()) {
            return stored;
        }
        var form = location.formOf(key);
        var rows = hasRows ? rowsOf(key) : List.<RequestRow>of();
        if (rows.isEmpty() && !OfflineRequests.needsTable(() -> StoredState.of(form.read(key, stored.entries())))) {
            return stored;
        }
        var entries = new ArrayList<>(stored.entries());
        var change =
                OfflineRequests.change(rows, true, WakeTime.of(entries.getLast().payload()));
        entries.add(form.next(key, stored.entries(), change));
        return new Stored(stored.sequence() + 1, entries);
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

    @Override
    public boolean anyKeyMatches(Predicate<String> key) {
        return states.anyKeyMatches(key);
    }

    @Override
    public Stored read(String key) {
        return withRequests(key, states.read(key));
    }

    @Override
    public String describe() {
        return states.describe();
    }

    @Override
    public void close() {
        states.close();
    }
}
