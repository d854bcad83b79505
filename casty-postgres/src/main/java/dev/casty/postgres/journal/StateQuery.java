package dev.casty.postgres.journal;

import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.List;

/** A queued request for the stored entries of one key. */
final class StateQuery extends Query<Stored> {
    private final String key;

    StateQuery(String key, Context context) {
        super(context);
        this.key = key;
    }

    String key() {
        return key;
    }

    @Override
    Stored execute(DatabaseConnection connection) throws SQLException {
        return new StateRead(connection, List.of(key)).execute().getFirst();
    }

    /** Completes several queries with one statement. */
    static void runAll(DatabaseConnection connection, List<StateQuery> queries) throws SQLException {
        var states =
                new StateRead(connection, queries.stream().map(StateQuery::key).toList()).execute();
        for (int i = 0; i < queries.size(); i++) {
            queries.get(i).complete(states.get(i));
        }
    }
}
