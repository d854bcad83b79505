package dev.casty.journal.tool.location;

import dev.casty.journal.Stored;
import dev.casty.postgres.journal.TableSnapshot;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Reads the states of a journal in PostgreSQL, as the source of a copy or to verify one. */
public record DatabaseStates(TableSnapshot reading, String describe) implements StoredStates {
    /** Precedes the path of an actor in the layout of a cluster. */
    static final String CLUSTER_SCOPE = "shared:";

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

    /** Reads an actor's rows in the table of requests. */
    public NewestRequests requests(String path, int limit) {
        var requests = new NewestRequests(limit);
        reading.forEachRequest(path, requests);
        return requests;
    }

    /** Returns whether an actor has a state in either layout, which share its requests. */
    public boolean hasState(String path) {
        var plain = path.startsWith(CLUSTER_SCOPE) ? path.substring(CLUSTER_SCOPE.length()) : path;
        return !read(plain).entries().isEmpty()
                || !read(CLUSTER_SCOPE + plain).entries().isEmpty();
    }

    @Override
    public void close() {
        reading.close();
    }
}
