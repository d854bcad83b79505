package dev.casty.postgres.database;

import java.sql.SQLException;

/**
 * The statements that begin every transaction. All settings are local to the transaction, so they work through a pooler
 * in transaction mode, never leak to other clients, and can't be overridden by a reload of the server's configuration.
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
        SELECT set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true),
            set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true),
            set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true),
            set_config('client_min_messages', 'warning', true),
            set_config('extra_float_digits', '3', true),
            set_config('array_nulls', 'on', true),
            set_config('lock_timeout', '0', true),
            CASE WHEN current_setting('transaction_timeout', true) <> '0'
                THEN set_config('transaction_timeout', '0', true) END,
            set_config('synchronous_commit', coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on'), true),
        """;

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
    static String limited(String condition) {
        return "BEGIN ISOLATION LEVEL READ COMMITTED;" + SETTINGS
                + """
                set_config('idle_in_transaction_session_timeout', '%s', true),
                set_config('statement_timeout', ?, true), pg_advisory_xact_lock_shared(%s, ?), %s
                """.formatted(Backend.STALL_LIMIT, Backend.LOCK_CLASS, assertion(condition));
    }

    /**
     * Begins a transaction that has no time limits and is never terminated as stalled. Sorting is disabled because such
     * a transaction pages through tables that may have no statistics yet, and would sort all keys for each page.
     */
    static String unlimited(String mode, String condition) {
        return "BEGIN " + mode + ";" + SETTINGS + """
            set_config('idle_in_transaction_session_timeout', '0', true), set_config('statement_timeout', '0', true),
            set_config('enable_sort', 'off', true),
            """ + assertion(condition);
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
