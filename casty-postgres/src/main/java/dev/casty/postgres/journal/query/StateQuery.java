package dev.casty.postgres.journal.query;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Piggyback;
import dev.casty.postgres.journal.batch.EntryRun;
import java.sql.SQLException;
import java.util.List;

/** A queued request for the stored entries of one key. */
public final class StateQuery extends ActorQuery<Stored> {
    private final GapLog gaps;

    public StateQuery(String key, Context context) {
        super(key, context);
        gaps = context.gaps();
    }

    @Override
    public Stored execute(DatabaseConnection connection) throws SQLException {
        var state = BatchStateRead.one(connection, key());
        gaps.check(state);
        return state.stored();
    }

    private void completeFrom(CheckedState state) {
        gaps.check(state);
        try {
            complete(state.stored());
        } catch (JournalException damaged) {
            fail(damaged);
        }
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
            queries.get(i).completeFrom(states.get(i));
        }
        return queries.subList(states.size(), queries.size());
    }
}
