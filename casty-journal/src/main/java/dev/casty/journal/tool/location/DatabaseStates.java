package dev.casty.journal.tool.location;

import dev.casty.journal.Stored;
import dev.casty.postgres.journal.TableSnapshot;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Reads the states of a journal in PostgreSQL, as the source of a copy or to verify one. */
record DatabaseStates(TableSnapshot reading, String describe) implements StoredStates {
    @Override
    public void forEach(BiConsumer<String, Stored> state) {
        reading.forEach(state);
    }

    @Override
    public boolean anyKeyMatches(Predicate<String> key) {
        return reading.find(key) != null;
    }

    @Override
    public Stored read(String key) {
        return reading.read(key);
    }

    @Override
    public void close() {
        reading.close();
    }
}
