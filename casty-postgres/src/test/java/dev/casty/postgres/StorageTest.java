package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The rows that the journal writes, and its behavior next to an application's triggers. */
class StorageTest {
    private final Sql sql = new Sql();

    private static List<String> texts(OpenJournal journal, String key) {
        return journal.read(key).entries().stream()
                .map(each -> new String(each.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    @Slow
    void entriesOfAnySizeKeepTheirOrderHoweverTheyAreBatched() {
        var random = new Random(1);
        var expected = new ArrayList<String>();
        try (var open = sql.journal().open()) {
            for (int i = 1; i <= 200; i++) {
                expected.add(i + "x".repeat(i == 100 ? 1 << 20 : random.nextInt(5) == 0 ? random.nextInt(1500) : 0));
                var both = CompletableFuture.allOf(
                        append(open, "/a", i, Kind.CHANGE, expected.getLast()),
                        append(open, "/b", i, Kind.CHANGE, expected.getLast()));
                if (random.nextBoolean()) {
                    both.join();
                }
            }

            assertThat(texts(open, "/a")).isEqualTo(expected).isEqualTo(texts(open, "/b"));
        }
    }

    /** While a snapshot is open, every version of a row makes the lookups of its key slower. */
    @Test
    @Slow
    void noRowOfTheWriterTableIsUpdatedByEveryCommit() {
        try (var open = sql.journal().open()) {
            sql.run("CREATE TABLE $.updated (id bigint)");
            sql.trigger("casty_writer", "INSERT INTO $.updated VALUES (NEW.id)");
            for (int i = 1; i <= 200; i++) {
                append(open, "/a", i, Kind.CHANGE, "x").join();
            }

            assertThat(Integer.parseInt(sql.value("SELECT count(*) FROM $.updated GROUP BY id ORDER BY 1 DESC")))
                    .isLessThan(100);
        }
    }

    @Test
    @Slow
    void aLargeTableIsCountedFromItsStatistics() {
        try (var open = sql.journal().open()) {
            sql.run("""
                INSERT INTO $.casty_actor (key, sequence, changed_at) SELECT n, 1, now() FROM generate_series(1, 20001) n;
                ANALYZE $.casty_actor
                """);

            assertThat(open.countStates().join()).isEqualTo(20_001);
            assertThat(open.keys()).hasSize(20_001);
        }
    }

    @Test
    void aSingleChangeAfterADeletionIsNotLeftToThePurge() {
        try (var open = sql.journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            append(open, "/a", 2, Kind.DELETION, "").join();
            append(open, "/a", 3, Kind.CHANGE, "three").join();

            assertThat(sql.run("SELECT key FROM $.casty_actor WHERE deleted_at IS NULL"))
                    .containsExactly("/a");
        }
    }

    @Test
    void aSingleChangeIsRefusedIfThePurgeRemovesItsRowMeanwhile() throws SQLException {
        try (var open = sql.journal().timeout(Eventually.LIMIT).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            append(open, "/a", 2, Kind.DELETION, "").join();
            try (var purge = sql.hold("DELETE FROM $.casty_actor WHERE deleted_at IS NOT NULL")) {
                var change = append(open, "/a", 3, Kind.CHANGE, "three");
                var waiting = "SELECT pid FROM pg_locks WHERE NOT granted AND pid IN"
                        + " (SELECT pid FROM pg_locks WHERE relation = '$.casty_actor'::regclass)";
                Eventually.holds(() -> assertThat(sql.run(waiting)).isNotEmpty());
                purge.commit();

                assertThatThrownBy(change::join).hasMessageContaining("does not follow the last one");
                assertThat(texts(open, "/a")).isEmpty();
            }
        }
    }

    @Test
    void aNoticeIsNotAFailure() {
        try (var open = sql.journal().open()) {
            sql.trigger("casty_actor", "RAISE NOTICE 'audit'; RAISE WARNING 'audit'");
            append(open, "/a", 1, Kind.CHANGE, "one").join();

            assertThat(sql.value("SELECT session FROM $.casty_writer WHERE id = 0"))
                    .as("the number of connections")
                    .isEqualTo("1");
        }
    }

    @Test
    void aTypoInATriggerIsNotAnOutage() {
        try (var open = sql.journal().open()) {
            sql.trigger("casty_actor", "PERFORM typo");

            assertThatThrownBy(() -> append(open, "/a", 1, Kind.CHANGE, "one").join())
                    .cause()
                    .isNotInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("column \"typo\" does not exist");
            assertThat(open.obstacle()).isEmpty();
        }
    }

    @Test
    void readingAKeyThatCantBeStoredFailsWithTheReason() {
        try (var open = sql.journal().open()) {
            assertThatThrownBy(() -> open.read("/a\0"))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("contains U+0000");
        }
    }
}
