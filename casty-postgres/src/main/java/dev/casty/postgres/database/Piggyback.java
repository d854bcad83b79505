package dev.casty.postgres.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** A query that runs after another statement, in the same transaction and round trip. */
public interface Piggyback {
    String sql();

    List<Object> parameters();

    /** Receives the result, after the transaction has committed. */
    void accept(ResultSet rows) throws SQLException;
}
