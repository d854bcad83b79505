package dev.casty.postgres.journal.query;

import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;

/** A queued request for the stored entries of one key. */
public final class StateQuery extends Query<Stored> {
    private final String key;

    public StateQuery(String key, Context context) {
        super(context);
        this.key = key;
    }

    public String key() {
        return key;
    }

    @Override
    public Stored execute(DatabaseConnection connection) throws SQLException {
        return BatchStateRead.one(connection, key);
    }

    /** Completes as many queries as fit into one batch, and returns the others. */
    static List<StateQuery> runLeading(DatabaseConnection connection, List<StateQuery> queries) throws SQLException {
        var states = BatchStateRead.leading(
                connection, queries.stream().map(StateQuery::key).toList());
        for (int i = 0; i < states.size(); i++) {
            queries.get(i).complete(states.get(i));
        }
        return queries.subList(states.size(), queries.size());
    }
}
