package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.ConnectionPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The hand-written service. One transaction inserts the request id, updates the balances, and inserts a history entry
 * for each account. A background thread deletes expired ids.
 */
final class SqlPayments implements PaymentNode {
    private static final String REMEMBER =
            "INSERT INTO request VALUES (?, now() + interval '1 day') ON CONFLICT DO NOTHING RETURNING 1";
    private static final String UPDATE_WALLET =
            "UPDATE wallet SET balance = balance + ? WHERE id = ? RETURNING balance";
    private static final String UPDATE_ACCOUNT =
            "UPDATE account SET balance = balance + ? WHERE id = ? AND NOT frozen RETURNING balance";
    private static final String ADD_ENTRY = "INSERT INTO entry (account, cents, balance) VALUES (?, ?, ?) RETURNING id";

    /** A repeated id violates the primary key, which aborts the transaction without the client's help. */
    private static final String REMEMBER_OR_ABORT = "INSERT INTO request VALUES (?, now() + interval '1 day')";

    /** Likewise, a frozen account violates {@code NOT NULL}. */
    private static final String BOOK_OR_ABORT = """
        WITH booked AS (
            UPDATE account SET balance = CASE WHEN NOT frozen THEN balance + ? END WHERE id = ? RETURNING id, balance)
        INSERT INTO entry (account, cents, balance) SELECT id, ?, balance FROM booked RETURNING balance
        """;

    private static final int EXPIRY_PAGE = 1_000;

    /** Like Casty's expiry, it works in pages and doesn't wait for the disk. */
    private static final String DELETE_EXPIRED = """
        WITH deleted AS (
            DELETE FROM request WHERE ctid = ANY (ARRAY (
                SELECT ctid FROM request WHERE expires_at <= now() ORDER BY expires_at LIMIT %d))
            RETURNING 1)
        SELECT count(*), set_config('synchronous_commit', 'off', true) FROM deleted
        """.formatted(EXPIRY_PAGE);

    private final ConnectionPool pool;
    private final boolean inOneRoundTrip;
    private final ScheduledExecutorService expiry = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> expiryTask;

    SqlPayments(String url, boolean inOneRoundTrip) {
        this.inOneRoundTrip = inOneRoundTrip;
        pool = new ConnectionPool(url);
        expiryTask = expiry.scheduleWithFixedDelay(this::deleteExpired, 0, 1, TimeUnit.SECONDS);
    }

    /** Creates the tables, with the owners from 0 to {@code lastOwner}. */
    static void createTables(String url, int lastOwner) throws SQLException {
        Database.execute(url, """
            CREATE TABLE wallet (id bigint PRIMARY KEY, balance bigint NOT NULL CHECK (balance >= -%d));
            CREATE TABLE account (id bigint PRIMARY KEY, frozen boolean NOT NULL, balance bigint NOT NULL);
            CREATE INDEX ON account (frozen, id);
            CREATE TABLE entry (
                id bigserial PRIMARY KEY, account bigint, cents bigint, balance bigint,
                booked_at timestamptz DEFAULT now());
            CREATE INDEX ON entry (account, id);
            CREATE TABLE request (id text PRIMARY KEY, expires_at timestamptz NOT NULL)
                WITH (autovacuum_vacuum_scale_factor = 0.05, vacuum_truncate = false);
            CREATE INDEX ON request (expires_at);
            INSERT INTO wallet SELECT generate_series(0, %d), 0;
            INSERT INTO account SELECT id, false, 0 FROM wallet
            """.formatted(Payment.MAX_OVERDRAFT, lastOwner));
        Database.execute(url, "VACUUM ANALYZE wallet, account");
    }

    /** Also fails if expiry has failed, because the service would otherwise do less work than it should. */
    @Override
    public void pay(Payment payment) throws SQLException {
        if (expiryTask.state() == Future.State.FAILED) {
            throw new SQLException(expiryTask.exceptionNow());
        }
        pool.call(connection -> inOneRoundTrip ? payAtOnce(connection, payment) : payStepByStep(connection, payment));
    }

    /** The driver sends the statements together, and the server runs them as one implicit transaction. */
    private static long payAtOnce(Connection connection, Payment payment) throws SQLException {
        boolean isWallet = payment.load() == PaymentLoad.WALLET;
        int[] owners = payment.owners();
        var booking = isWallet ? ";" + UPDATE_WALLET : ";" + BOOK_OR_ABORT;
        try (var statement = connection.prepareStatement(REMEMBER_OR_ABORT + booking.repeat(owners.length))) {
            int index = 1;
            statement.setString(index++, payment.id());
            for (int owner : owners) {
                statement.setLong(index++, payment.centsFor(owner));
                statement.setLong(index++, owner);
                if (!isWallet) {
                    statement.setLong(index++, payment.centsFor(owner));
                }
            }
            statement.execute();
            return statement.getUpdateCount();
        }
    }

    private static long payStepByStep(Connection connection, Payment payment) throws SQLException {
        connection.setAutoCommit(false);
        query(connection, REMEMBER, payment.id());
        long balance = 0;
        for (int owner : payment.owners()) {
            balance = book(connection, payment, owner);
        }
        connection.commit();
        return balance;
    }

    private static long book(Connection connection, Payment payment, long owner) throws SQLException {
        long cents = payment.centsFor(owner);
        if (payment.load() == PaymentLoad.WALLET) {
            return query(connection, UPDATE_WALLET, cents, owner);
        }
        long balance = query(connection, UPDATE_ACCOUNT, cents, owner);
        query(connection, ADD_ENTRY, owner, cents, balance);
        return balance;
    }

    @Override
    public long walletBalance(int owner) throws SQLException {
        return pool.call(connection -> query(connection, "SELECT balance FROM wallet WHERE id = ?", owner));
    }

    @Override
    public long accountBalance(int owner) throws SQLException {
        return pool.call(connection -> query(connection, "SELECT balance FROM account WHERE id = ?", owner));
    }

    @Override
    public String balancesQuery() {
        return "SELECT id, balance FROM account WHERE balance <> 0";
    }

    private void deleteExpired() {
        try {
            long deleted;
            do {
                deleted = pool.call(SqlPayments::deletePage);
            } while (deleted == EXPIRY_PAGE);
        } catch (SQLException e) {
            throw new IllegalStateException("failed to delete expired request ids", e);
        }
    }

    /** Doesn't prepare the statement, because a plan for the empty table would be kept as the table grows. */
    private static long deletePage(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var count = statement.executeQuery(DELETE_EXPIRED)) {
            count.next();
            return count.getLong(1);
        }
    }

    /** Fails if there is no row, which means a repeated id or a frozen account. The loads have neither. */
    private static long query(Connection connection, String sql, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (var row = statement.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("no row for " + Arrays.toString(parameters) + " from " + sql);
                }
                return row.getLong(1);
            }
        }
    }

    @Override
    public void close() {
        expiry.close();
        pool.close();
    }
}
