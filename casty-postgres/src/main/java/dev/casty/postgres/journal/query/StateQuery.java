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
        return new BatchStateRead(connection, List.of(key)).execute().getFirst();
    }

    /** Completes several queries with one statement. */
    static void runAll(DatabaseConnection connection, List<StateQuery> queries) throws SQLException {
        var states = new BatchStateRead(
                        connection, queries.stream().map(StateQuery::key).toList())
                .execute();
        for (int i = 0; i < queries.size(); i++) {
            queries.get(i).complete(states.get(i));
        }
    }
}
