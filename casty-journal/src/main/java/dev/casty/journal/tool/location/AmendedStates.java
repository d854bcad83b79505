package dev.casty.journal.tool.location;

import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.ArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The source of a copy, in which an actor's state may get one more change with what the target has no table for. */
abstract class AmendedStates implements StoredStates {
    private final StoredStates source;
    private final JournalLocation target;

    AmendedStates(StoredStates source, JournalLocation target) {
        this.source = source;
        this.target = target;
    }

    /** Returns the change to append to an actor's entries, or null if it needs none. */
    abstract @Nullable Entry amendment(String key, Supplier<StoredState> state, long wakeMillis);

    private Stored amend(String key, Stored stored) {
        var entries = stored.entries();
        if (!target.isActorKey(key) || entries.isEmpty()) {
            return stored;
        }
        var form = target.formOf(key);
        var change = amendment(
                key,
                () -> StoredState.of(form.read(key, entries)),
                WakeTime.of(entries.getLast().payload()));
        if (change == null) {
            return stored;
        }
        var amended = new ArrayList<>(entries);
        amended.add(form.next(key, entries, change));
        return new Stored(stored.sequence() + 1, amended);
    }

    @Override
    public void forEach(BiConsumer<String, Stored> visitor) {
        source.forEach((key, stored) -> visitor.accept(key, amend(key, stored)));
    }

    @Override
    public boolean anyKeyMatches(Predicate<String> key) {
        return source.anyKeyMatches(key);
    }

    @Override
    public Stored read(String key) {
        return amend(key, source.read(key));
    }

    @Override
    public String describe() {
        return source.describe();
    }

    @Override
    public void close() {
        source.close();
    }
}
