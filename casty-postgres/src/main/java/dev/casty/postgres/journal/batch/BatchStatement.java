package dev.casty.postgres.journal.batch;

/** The general statement that writes a batch, or reports the runs that prevent it. */
public final class BatchStatement {
    /** The runs, with the parameters of {@link RunColumns}. */
    public static final String RUNS = """
        unnest(?::text[], ?::integer[], ?::bigint[], ?::bigint[], ?::boolean[], ?::boolean[], ?::integer[],
            ?::integer[], ?::bytea[], ?::bigint[]) WITH ORDINALITY
            AS g (key, range, expected, sequence, clears, snapshot, entries, pieces, payload, wake, place)
        """;

    /** Adds to each run whether it follows the last entry of its key. */
    private static final String GIVEN = """
        given AS MATERIALIZED (
            SELECT g.*, g.expected = coalesce((
                SELECT CASE WHEN g.expected = 0 AND a.deleted_at IS NOT NULL THEN 0 ELSE a.sequence END
                FROM {actor} a WHERE a.key = g.key), 0) AS fits
            FROM %s
        )\
        """.formatted(RUNS);

    /** The claims whose tokens match. Their ranges are locked until the commit, in order, to avoid deadlocks. */
    private static final String FENCE = """
        , claim AS MATERIALIZED (
            SELECT * FROM unnest(?::integer[], ?::bigint[]) WITH ORDINALITY AS c (range, token, place)
        ), fence AS MATERIALIZED (
            SELECT c.place FROM {fence} f JOIN claim c ON f.range = c.range AND f.token = c.token
            ORDER BY f.range FOR SHARE OF f
        )\
        """;

    private static final String RESULT =
            "SELECT EXISTS (SELECT FROM batch), ARRAY (SELECT place::integer FROM given WHERE NOT fits)";

    private BatchStatement() {}

    /**
     * Returns the SQL.
     *
     * @param claims whether entries belong to ranges
     * @param clears whether the batch has a snapshot or a deletion
     */
    static String of(boolean claims, boolean clears, SideRows sides) {
        return String.join(
                "\n",
                "WITH " + GIVEN,
                claims ? FENCE : "",
                ", " + BatchCounter.ADVANCE,
                "AND NOT EXISTS (SELECT FROM given WHERE NOT fits)",
                claims ? "AND (SELECT count(*) FROM fence) = (SELECT count(*) FROM claim)" : "",
                "RETURNING 1)",
                RunSql.upsert("batch, given g", "true"),
                RunSql.entries(clears),
                sides.sql(),
                RESULT,
                claims ? ", ARRAY (SELECT place::integer FROM fence)" : ", '{}'::integer[]");
    }
}
