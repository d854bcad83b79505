package dev.casty.journal.tool.location;

import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.OfflineEvents;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.ArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The states of a journal in PostgreSQL as the source of a copy, which has no event log. Each state gets the logged
 * events that its actor keeps for readers.
 *
 * @param tables the journal from which {@code states} reads
 */
public record StatesWithEvents(StoredStates states, DatabaseStates tables, JournalLocation location)
        implements StoredStates {
    @Override
    public void forEach(BiConsumer<String, Stored> visitor) {
        states.forEach((key, stored) -> visitor.accept(key, withEvents(key, stored)));
    }

    private Stored withEvents(String key, Stored stored) {
        if (!location.isActorKey(key) || stored.entries().isEmpty()) {
            return stored;
        }
        var form = location.formOf(key);
        var change = OfflineEvents.change(
                () -> StoredState.of(form.read(key, stored.entries())),
                (id, limit) -> tables.reading().eventsBefore(key, id, limit),
                WakeTime.of(stored.entries().getLast().payload()));
        if (change == null) {
            return stored;
        }
        var entries = new ArrayList<>(stored.entries());
        entries.add(form.next(key, stored.entries(), change));
        return new Stored(stored.sequence() + 1, entries);
    }

    @Override
    public boolean anyKeyMatches(Predicate<String> key) {
        return states.anyKeyMatches(key);
    }

    @Override
    public Stored read(String key) {
        return withEvents(key, states.read(key));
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
