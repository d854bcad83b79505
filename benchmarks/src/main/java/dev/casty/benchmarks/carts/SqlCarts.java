package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.ConnectionPool;
import java.sql.Connection;
import java.sql.SQLException;

/** The hand-written service: a row per cart, changed by a locking transaction or by a single upsert. */
final class SqlCarts implements CartNode {
    private static final String SELECT = "SELECT items FROM cart WHERE id = ?";
    private static final String UPSERT =
            "INSERT INTO cart VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET items = cart.items + 1 RETURNING items";

    private final ConnectionPool pool;
    private final boolean singleStatement;

    SqlCarts(String url, boolean singleStatement) {
        this.singleStatement = singleStatement;
        pool = new ConnectionPool(url);
    }

    static void createTable(String url) throws SQLException {
        Database.execute(url, "CREATE TABLE cart (id text PRIMARY KEY, items bigint NOT NULL)");
    }

    @Override
    public long add(CartId cart) throws SQLException {
        return pool.call(connection -> {
            if (singleStatement) {
                return query(connection, UPSERT, cart);
            }
            connection.setAutoCommit(false);
            long before = query(connection, SELECT + " FOR UPDATE", cart);
            // A missing row can't be locked, so a plain INSERT could conflict with another caller's.
            long items = before == 0 ? query(connection, UPSERT, cart) : update(connection, cart, before + 1);
            connection.commit();
            return items;
        });
    }

    @Override
    public long count(CartId cart) throws SQLException {
        return pool.call(connection -> query(connection, SELECT, cart));
    }

    private static long query(Connection connection, String sql, CartId cart) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            statement.setString(1, cart.key());
            try (var row = statement.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        }
    }

    private static long update(Connection connection, CartId cart, long items) throws SQLException {
        try (var statement = connection.prepareStatement("UPDATE cart SET items = ? WHERE id = ?")) {
            statement.setLong(1, items);
            statement.setString(2, cart.key());
            statement.executeUpdate();
            return items;
        }
    }
}
