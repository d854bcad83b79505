package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.readmodel.Backfill.Candidate;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pages through the actors, and passes those whose rows may be missing or outdated to a {@link Backfill}. */
final class ActorScan {
    private static final String END = Character.toString(Character.MAX_CODE_POINT);
    private static final int KEYS_PER_PAGE = 2_000;

    /** Returns the candidates among the next keys, and the last of those keys even if it is no candidate. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String PAGE = """
        WITH page AS MATERIALIZED (
            SELECT key, changed_at FROM {actor} WHERE key >= ? AND key <> ? AND key < ? ORDER BY key LIMIT %s
        ), changed AS MATERIALIZED (SELECT * FROM page WHERE changed_at >= ?::timestamptz)
        %s
        UNION ALL SELECT max(key), NULL, NULL FROM page
        """;

    private final DatabaseConnection connection;
    private final String pageQuery;
    private final Backfill<?> backfill;

    private record Found(
            @Nullable String key,
            @Nullable String changedAt,
            @Nullable String seen) {}

    /** {@code candidates} is a query that selects a {@link Candidate} as text for some of the rows of {@code changed}. */
    ActorScan(DatabaseConnection connection, String candidates, Backfill<?> backfill) {
        this.connection = connection;
        this.backfill = backfill;
        pageQuery = PAGE.formatted(KEYS_PER_PAGE, candidates);
    }

    /** Checks the actors whose keys have a prefix, and that have changed since an SQL timestamp. */
    void checkAll(String prefix, String since) throws SQLException {
        check(prefix, prefix + END, since);
    }

    /** Checks the actors of a keyed class that have changed since an SQL timestamp. */
    void checkClass(KeyType<?> key, String since) throws SQLException {
        checkAll("/" + key.prefix(), since);
        checkAll("shared:/" + key.prefix(), since);
    }

    void checkOne(String key) throws SQLException {
        check(key, key + '\1', Backfill.EVER);
    }

    private void check(String first, String end, String since) throws SQLException {
        String last = checkPage(first, "", end, since);
        while (last != null) {
            last = checkPage(last, last, end, since);
        }
    }

    /** Returns the last key of the page, or null if it is empty. */
    private @Nullable String checkPage(String first, String except, String end, String since) throws SQLException {
        var page = new ArrayList<Candidate>();
        String last = null;
        for (var each : connection.query(
                pageQuery,
                row -> new Found(row.getString(1), row.getString(2), row.getString(3)),
                first,
                except,
                end,
                since)) {
            var changedAt = each.changedAt();
            if (changedAt == null) {
                last = each.key();
            } else {
                page.add(new Candidate(Objects.requireNonNull(each.key(), "key"), changedAt, each.seen()));
            }
        }
        backfill.checkEach(page);
        return last;
    }
}
