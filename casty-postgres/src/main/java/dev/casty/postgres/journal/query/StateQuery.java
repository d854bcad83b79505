package dev.casty.postgres.journal.query;

import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.journal.batch.EntryRun;
import java.sql.SQLException;
import java.util.List;

/** A queued request for the stored entries of one key. */
public final class StateQuery extends ActorQuery<Stored> {
    public StateQuery(String key, Context context) {
        super(key, context);
    }

    @Override
    public Stored execute(DatabaseConnection connection) throws SQLException {
        return BatchStateRead.one(connection, key());
    }

    @Override
    public boolean dependsOn(EntryRun run) {
        return run.key().equals(key());
    }

    /**
     * Completes as many queries as fit into one batch, and returns the rest.
     *
     * @param others queries for the same round trip
     */
    static List<StateQuery> runLeading(DatabaseConnection connection, List<StateQuery> queries, List<Piggyback> others)
            throws SQLException {
        var states = BatchStateRead.leading(
                connection, queries.stream().map(StateQuery::key).toList(), others);
        for (int i = 0; i < states.size(); i++) {
            queries.get(i).complete(states.get(i));
        }
        return queries.subList(states.size(), queries.size());
    }
}
