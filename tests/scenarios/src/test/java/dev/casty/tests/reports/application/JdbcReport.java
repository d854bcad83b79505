package dev.casty.tests.reports.application;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Writes lines with prepared statements. Each projection has its own SQL text, so a statement that is mixed up shows. */
public record JdbcReport(Runnable afterWrite) implements Report {
    public static final String TABLE =
            "CREATE TABLE shop.line (id text PRIMARY KEY, cents bigint NOT NULL, fees bigint NOT NULL, digest bigint"
                    + " NOT NULL)";

    @Override
    public void add(@Nullable Connection given, Style style, Entry entry) throws SQLException {
        var connection = requireNonNull(given);
        switch (style) {
            case UPSERT -> execute(connection, upsert(entry), entry.line(), entry.cents(), entry.fee(), entry.mark());
            case UPDATE -> {
                var sql = "UPDATE shop.line SET cents = cents + ?, fees = fees + ?, digest = (digest * ? + ?) % "
                        + DIGEST_MODULUS + " WHERE id = " + id(entry);
                if (execute(connection, sql, entry.cents(), entry.fee(), entry.factor(), entry.mark(), entry.line())
                        == 0) {
                    execute(connection, insert(entry), entry.line(), entry.cents(), entry.fee(), entry.mark());
                }
            }
            case READ_AND_WRITE -> readAndWrite(connection, entry);
        }
        afterWrite.run();
    }

    private static void readAndWrite(Connection connection, Entry entry) throws SQLException {
        var line = new Line(entry.id());
        try (var statement = connection.prepareStatement(
                "DELETE FROM shop.line WHERE id = " + id(entry) + " RETURNING cents, fees, digest")) {
            statement.setString(1, entry.line());
            try (var row = statement.executeQuery()) {
                if (row.next()) {
                    line.cents = row.getLong(1);
                    line.fees = row.getLong(2);
                    line.digest = row.getLong(3);
                }
            }
        }
        line.add(entry);
        execute(connection, insert(entry), entry.line(), line.cents, line.fees, line.digest);
    }

    /** Returns a statement that takes the line, the cents, the fee and the mark. */
    static String upsert(Entry entry) {
        return insert(entry)
                + " ON CONFLICT (id) DO UPDATE SET cents = line.cents + excluded.cents, fees = line.fees +"
                + " excluded.fees, digest = (line.digest * "
                + entry.factor() + " + excluded.digest) % " + DIGEST_MODULUS;
    }

    private static String insert(Entry entry) {
        return "INSERT INTO shop.line VALUES (" + id(entry) + ", ?, ?, ?)";
    }

    private static String id(Entry entry) {
        return "'" + entry.projection() + " ' || ?";
    }

    @Override
    public void clear(@Nullable Connection connection, String projection) throws SQLException {
        execute(requireNonNull(connection), "DELETE FROM shop.line WHERE id LIKE ?", projection + " %");
    }

    private static int execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int at = 0; at < parameters.length; at++) {
                statement.setObject(at + 1, parameters[at]);
            }
            return statement.executeUpdate();
        }
    }
}
