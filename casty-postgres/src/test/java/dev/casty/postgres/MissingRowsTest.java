package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.postgres.journal.query.GapLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state that has lost rows is refused or reported, and one that has only skipped sequence numbers is not refused. */
class MissingRowsTest {
    private static final int[] SIZES = {0, 20, 20, 100, 300, 508, 1016, 1020, 1024, 1025, 1033, 1700, 1701, 3000};

    private final Sql sql = new Sql();
    private final CapturedLog log = new CapturedLog(Level.WARN, GapLog.class.getName());

    @AfterEach
    void closeLog() {
        log.close();
    }

    private OpenJournal open() {
        return sql.journal().timeout(Eventually.LIMIT).open();
    }

    /** Writes a large snapshot, and ten changes of which three fit into a row. */
    private static void fill(OpenJournal journal, String key) {
        append(journal, key, 1, Kind.SNAPSHOT, "x".repeat(5_000)).join();
        for (int sequence = 2; sequence <= 11; sequence++) {
            append(journal, key, sequence, Kind.CHANGE, "x".repeat(300)).join();
        }
    }

    private void deleteRow(String key, int newerRows) {
        sql.run("""
            DELETE FROM $.casty_entry WHERE ctid = (
                SELECT ctid FROM $.casty_entry WHERE key = '%s' ORDER BY sequence DESC OFFSET %s LIMIT 1)
            """.formatted(key, newerRows));
    }

    private static void assertDamaged(OpenJournal journal, String key, String reason) {
        assertThatThrownBy(() -> journal.read(key))
                .isInstanceOf(JournalException.class)
                .hasMessageContainingAll(key + " is damaged", reason);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStateWithoutSomeOfItsRowsIsRefusedAndOthersAreNot(boolean hasTails) {
        try (var journal = open()) {
            List.of("/whole", "/newer", "/middle", "/all", "/actor", "/outdated")
                    .forEach(each -> fill(journal, each));
            if (!hasTails) {
                sql.moveTailsIntoRows();
            }
            deleteRow("/newer", hasTails ? 0 : 1);
            deleteRow("/middle", 2);
            sql.run("DELETE FROM $.casty_entry WHERE key = '/all'; DELETE FROM $.casty_actor WHERE key = '/actor';"
                    + " UPDATE $.casty_actor SET sequence = 6 WHERE key = '/outdated'");
            if (hasTails) {
                sql.run("UPDATE $.casty_actor SET tail = NULL, tail_entries = NULL WHERE key = '/all'");
            }

            var damaged = journal.readAsync("/middle");
            assertThat(journal.readAsync("/whole").join().entries()).hasSize(11);
            assertThat(damaged).failsWithin(Eventually.LIMIT);
            assertDamaged(journal, "/newer", "3 of its entries are missing");
            assertDamaged(journal, "/middle", "3 of its entries are missing");
            assertDamaged(journal, "/all", "but no entries");
            assertDamaged(journal, "/actor", "its row in the table of actors is missing");
            assertDamaged(journal, "/outdated", "newer than its row");
        }
    }

    @Test
    void aNullTailIsRefused() {
        try (var journal = open()) {
            fill(journal, "/large");
            append(journal, "/small", 1, Kind.SNAPSHOT, "x").join();
            sql.run("UPDATE $.casty_actor SET tail = NULL");

            assertDamaged(journal, "/large", "tail");
            assertDamaged(journal, "/small", "tail");
        }
    }

    @Test
    void aMissingMiddlePieceIsRefused() {
        try (var journal = open()) {
            append(journal, "/a", 1, Kind.SNAPSHOT, "x".repeat(3_500_000)).join();
            sql.run("DELETE FROM $.casty_entry WHERE piece = 1");

            assertDamaged(journal, "/a", "piece 1 of 4 is missing");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGapThatSkippedNumbersCouldExplainIsReportedOnce(boolean hasTails) {
        try (var journal = open()) {
            fill(journal, "/a");
            if (!hasTails) {
                sql.moveTailsIntoRows();
            }
            sql.run("UPDATE $.casty_actor SET sequence = sequence + 1");

            assertThat(journal.read("/a").entries()).hasSize(11);
            assertThat(journal.read("/a").sequence()).isEqualTo(12);
            assertThat(log.messages()).singleElement().asString().contains("/a may be incomplete");
        }
    }

    @Test
    void aNumberMayBeSkippedAfterEachEntry() {
        open().close();
        sql.run("UPDATE $.casty_writer SET session = 10 WHERE id = 0");
        try (var journal = open()) {
            for (int sequence = 1; sequence < 20; sequence += 2) {
                var kind = sequence == 1 ? Kind.SNAPSHOT : Kind.CHANGE;
                append(journal, "/a", sequence, kind, "x".repeat(2_000)).join();
                sql.run("UPDATE $.casty_actor SET sequence = sequence + 1");

                assertThat(journal.read("/a").entries()).hasSize(sequence / 2 + 1);
            }
        }
    }

    /** Another process reads while the writer appends, takes snapshots and deletes, also states without a tail. */
    @Test
    void aStateThatHasLostNothingIsNeverReported() {
        var random = new Random(1);
        var tables = sql.journal().timeout(Eventually.LIMIT);
        int rounds = Depth.scaled(90);
        var sequences = new long[6];
        try (var writer = tables.openShared();
                var reader = tables.openShared()) {
            writer.fence(1, 1).join();
            for (int round = 0; round < rounds; round++) {
                if (round == rounds / 2) {
                    sql.moveTailsIntoRows();
                }
                var pending = new ArrayList<CompletableFuture<?>>();
                for (int i = 0; i < 10; i++) {
                    int index = random.nextInt(sequences.length);
                    int choice = random.nextInt(20);
                    var kind = choice == 0 ? Kind.DELETION : choice < 3 ? Kind.SNAPSHOT : Kind.CHANGE;
                    var payload = new byte[kind == Kind.DELETION ? 0 : SIZES[random.nextInt(SIZES.length)]];
                    long sequence = ++sequences[index];
                    sequences[index] = kind == Kind.DELETION && random.nextBoolean() ? 0 : sequence;
                    pending.add(FutureReceipt.of(receipt ->
                            writer.append(new Claim(1, 1), "key-" + index, sequence, kind, payload, receipt)));
                    pending.add(reader.readAsync("key-" + random.nextInt(sequences.length)));
                }
                pending.forEach(CompletableFuture::join);
            }
        }
        assertThat(log.messages()).isEmpty();
    }
}
