package dev.casty.postgres.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.ViewTable;
import dev.casty.postgres.readmodel.Backfill.Candidate;
import dev.casty.postgres.readmodel.RowComparison.Difference;
import dev.casty.runtime.storage.readmodel.RowFailure;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.spi.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a {@code @View} method that was changed without a new version. It recomputes a random sample of the rows once per
 * process, and again for as long as some differ. Thread-safe.
 *
 * <p>It repairs nothing. Without a new version, the registry can't tell when the last process with the old method has left. And
 * if the method reads a field that is not persisted, the stored row is the right one.
 */
final class SpotCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SpotCheck.class);
    private static final int MAX_ROWS = 1_000;
    private static final int SAMPLE_BYTES = 128 << 10;
    private static final Duration MAX_TIME = Duration.ofSeconds(2);
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

    /** Reads only some pages of a large table. A row that has differed comes first, so that the warning doesn't flap. */
    @SuppressWarnings("InlineFormatString") // too long to inline
    private static final String SAMPLE = """
        SELECT key, changed_at::text, xmin::text FROM (
            SELECT key, changed_at, xmin, version, -1 AS place FROM %1$s WHERE key = ?
            UNION ALL
            SELECT key, changed_at, xmin, version, random() FROM %1$s TABLESAMPLE SYSTEM (
                least(100, 100.0 * %2$s / (SELECT 1 + pg_relation_size(tableoid) FROM %1$s LIMIT 1)))
        ) r WHERE version = %3$s ORDER BY place LIMIT %4$s
        """;

    private final KeyType<?> key;
    private final ViewTable table;

    private volatile boolean hasRun;
    private volatile long repeatAtNanos;
    private volatile @Nullable Finding finding;

    private record Finding(String key, Health.Reason warning) {}

    SpotCheck(KeyType<?> key, ViewTable table) {
        this.key = key;
        this.table = table;
    }

    boolean isDue() {
        return !hasRun || (finding != null && System.nanoTime() - repeatAtNanos >= 0);
    }

    void run(DatabaseConnection connection, ViewStore.RowSource source) throws SQLException {
        var earlier = finding;
        var differences = compare(connection, source, earlier == null ? "" : earlier.key());
        if (differences.isEmpty()) {
            finding = null;
        } else {
            var problem = describe(differences);
            var since = earlier == null ? Instant.now() : earlier.warning().since();
            finding = new Finding(differences.getFirst().key(), Health.Reason.warning(problem, since));
            if (earlier == null) {
                LOG.warn("Queries may return outdated values, because {}", problem);
            }
        }
        repeatAtNanos = System.nanoTime() + REPEAT_INTERVAL.toNanos();
        hasRun = true;
    }

    private List<Difference> compare(DatabaseConnection connection, ViewStore.RowSource source, String firstKey)
            throws SQLException {
        var sample = connection.query(
                SAMPLE.formatted(table.placeholder(), SAMPLE_BYTES, table.rowVersion(), MAX_ROWS),
                row -> new Candidate(row.getString(1), row.getString(2), row.getString(3)),
                firstKey);
        var differences = new ArrayList<Difference>();
        long deadline = System.nanoTime() + MAX_TIME.toNanos();
        var comparison =
                new RowComparison(connection, key, table, unlistedOnFailure(source), differences::add, deadline);
        try {
            new Backfill<>(connection, comparison).checkEach(sample);
        } catch (StateException e) { // the actors report it when they are activated
            LOG.debug(
                    "The rows of the view {} could not be compared",
                    table.view().name(),
                    e);
        }
        differences.removeIf(Difference::mayBeOrder);
        return differences;
    }

    /** A listed row is outdated too if the method now fails for its state. */
    private static ViewStore.RowSource unlistedOnFailure(ViewStore.RowSource source) {
        return (type, journalKey, entries) -> {
            try {
                return source.rowOf(type, journalKey, entries);
            } catch (RowFailure _) {
                return null;
            }
        };
    }

    private String describe(List<Difference> differences) {
        var example = differences.getFirst().key();
        var labels = table.columns().stream()
                .filter(each -> differences.contains(new Difference(example, each.name(), false)))
                .map(ViewTable.Column::label)
                .collect(Collectors.joining(", "));
        boolean isListedAlike = !differences.contains(new Difference(example, RowComparison.LISTED, false));
        return "the view " + table.view().name() + " has rows that its method doesn't compute, such as that of "
                + example + (isListedAlike ? " (" + labels + ")" : "")
                + ". If the method has changed, raise @View(version). Otherwise make it depend only on the key and the"
                + " persisted fields, and not on the iteration order of a HashMap or HashSet";
    }

    Stream<Health.Reason> health() {
        var found = finding;
        return found == null ? Stream.empty() : Stream.of(found.warning());
    }
}
