package dev.casty.benchmarks.postgres;

import dev.casty.ActorSystem;
import dev.casty.postgres.PostgresJournal;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs an administrator's statements, each on a new connection. {@code $} stands for the journal's schema. */
record Sql(String url, String schema) {
    PostgresJournal journal() {
        return PostgresJournal.at(url).schema(schema);
    }

    ActorSystem startSystem() {
        return ActorSystem.builder()
                .journal(journal())
                .askTimeout(Duration.ofMinutes(1))
                .build();
    }

    /** Returns the first column of the result, if there is one. */
    List<String> run(String sql) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql.replaceAll("\\$(?!\\d)", schema))) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    String value(String sql) {
        return run(sql).getFirst();
    }
}
