package dev.casty.postgres.database;

import java.sql.SQLException;

/**
 * The statements that begin every transaction. Their settings are local to the transaction, so they work through a pooler
 * in transaction mode and never leak to other clients. A session that has no other client gets the constant ones only once.
 * Either way, a reload of the server's configuration can't override them.
 */
final class TransactionStart {
    /**
     * Planning a batch takes as long as writing a small one, so plans are cached. A plan that was made for an almost
     * empty table must still be good for a large one, which is why only index scans and nested loops are enabled. JIT
     * is off because a disabled plan node has such a high cost that PostgreSQL would compile the statement every time.
     * Warnings must reach the client, because one of them reports an unconfirmed commit. The remaining settings keep a
     * server's defaults from rounding numbers, changing arrays or canceling a statement before the journal's timeout.
     */
    private static final String SETTINGS = """
        set_config('plan_cache_mode', 'force_generic_plan', %1$s),
        set_config('enable_seqscan', 'off', %1$s),
        set_config('enable_bitmapscan', 'off', %1$s),
        set_config('enable_hashjoin', 'off', %1$s),
        set_config('enable_mergejoin', 'off', %1$s),
        set_config('jit', 'off', %1$s),
        set_config('client_min_messages', 'warning', %1$s),
        set_config('extra_float_digits', '3', %1$s),
        set_config('array_nulls', 'on', %1$s),
        set_config('lock_timeout', '0', %1$s),
        CASE WHEN current_setting('transaction_timeout', true) IS NOT NULL
            THEN set_config('transaction_timeout', '0', %1$s) END,
        set_config('idle_in_transaction_session_timeout', '%2$s', %1$s),
        """;

    /** Never set for a session, which must follow the server if an operator makes commits wait for more. */
    private static final String DURABLE =
            "set_config('synchronous_commit', coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on'),"
                    + " true),";

    /** Applies the constant settings of {@link #limited} for the rest of the session. */
    static final String FOR_SESSION = "SELECT " + SETTINGS.formatted(false, Backend.STALL_LIMIT) + "1";

    /** The number of statements in {@link #limited}. */
    static final int STATEMENTS = 2;

    /** The number of parameters in {@link #limited}. */
    static final int PARAMETERS = 2;

    private static final String GUARD_FAILED = "casty: the database was restarted, replaced or restored";

    private TransactionStart() {}

    /**
     * Begins a short transaction, which fails unless the condition holds. Its parameters are the statement timeout in
     * milliseconds, as text, and the {@linkplain Backend#tag tag} of the connection.
     */
    static String limited(String condition, boolean hasSessionSettings) {
        return "BEGIN ISOLATION LEVEL READ COMMITTED;SELECT "
                + (hasSessionSettings ? "" : SETTINGS.formatted(true, Backend.STALL_LIMIT)) + DURABLE
                + "set_config('statement_timeout', ?, true), pg_advisory_xact_lock_shared(%s, ?), %s"
                        .formatted(Backend.LOCK_CLASS, assertion(condition));
    }

    /**
     * Begins a transaction that has no time limits and is never terminated as stalled. Sorting is disabled because such
     * a transaction pages through tables that may have no statistics yet, and would sort all keys for each page.
     */
    static String unlimited(String mode, String condition) {
        return "BEGIN " + mode + ";SELECT " + SETTINGS.formatted(true, "0") + DURABLE
                + "set_config('statement_timeout', '0', true), set_config('enable_sort', 'off', true),"
                + assertion(condition);
    }

    /** Plain SQL can raise an error only by causing one. */
    private static String assertion(String condition) {
        return "(CASE WHEN " + condition + " THEN '0' ELSE '" + GUARD_FAILED + "' END)::integer";
    }

    static boolean isGuardFailure(SQLException error) {
        return "22P02".equals(error.getSQLState())
                && String.valueOf(error.getMessage()).contains(GUARD_FAILED);
    }
}
