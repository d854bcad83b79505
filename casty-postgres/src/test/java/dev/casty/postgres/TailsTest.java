package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Table version 3, in which the newest entries of an actor are in its own row. */
class TailsTest {
    private static final Claim CLAIM = new Claim(1, 1);

    /** The sizes around which an entry is stored differently. */
    private static final int[] SIZES = {0, 1, 20, 20, 100, 300, 508, 1016, 1020, 1024, 1025, 1700, 1701, 3000};

    private final Sql sql = new Sql();

    private static List<String> entries(OpenJournal journal, String key) {
        return journal.read(key).entries().stream()
                .map(each -> each.kind() + " " + new String(each.payload(), UTF_8))
                .toList();
    }

    private void recordWrites() {
        sql.run("""
            CREATE TABLE $.written (name text);
            CREATE FUNCTION $.record() RETURNS trigger LANGUAGE plpgsql AS
                'BEGIN INSERT INTO $.written VALUES (TG_OP || '' '' || TG_TABLE_NAME); RETURN NULL; END';
            CREATE TRIGGER record AFTER INSERT OR UPDATE OR DELETE ON $.casty_actor FOR EACH ROW EXECUTE FUNCTION $.record();
            CREATE TRIGGER record AFTER INSERT OR UPDATE OR DELETE ON $.casty_entry FOR EACH ROW EXECUTE FUNCTION $.record()
            """);
    }

    @Test
    void eachEntryOfASmallStateWritesOneRow() {
        try (var open = sql.journal().open()) {
            recordWrites();
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            append(open, "/a", 2, Kind.SNAPSHOT, "whole").join();
            append(open, "/a", 3, Kind.CHANGE, "three").join();

            assertThat(entries(open, "/a")).containsExactly("SNAPSHOT whole", "CHANGE three");
            assertThat(sql.run("TABLE $.written"))
                    .containsExactly("INSERT casty_actor", "UPDATE casty_actor", "UPDATE casty_actor");
        }
    }

    @Test
    void aWholeStateMayBeLargerThanATailThatGrows() {
        var state = "x".repeat(1_700);
        try (var open = sql.journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, state).join();
            append(open, "/a", 2, Kind.SNAPSHOT, state).join();
            assertThat(sql.run("SELECT key FROM $.casty_entry")).isEmpty();

            append(open, "/a", 3, Kind.CHANGE, "three").join();

            assertThat(entries(open, "/a")).containsExactly("SNAPSHOT " + state, "CHANGE three");
            assertThat(sql.run("SELECT length(tail) FROM $.casty_actor")).containsExactly("5");
        }
    }

    @Test
    void aSmallChangeOfALargeStateWritesOneRow() {
        var large = "x".repeat(100_000);
        try (var open = sql.journal().open()) {
            append(open, "/a", 1, Kind.SNAPSHOT, large).join();
            recordWrites();
            append(open, "/a", 2, Kind.CHANGE, "two").join();

            assertThat(entries(open, "/a")).containsExactly("SNAPSHOT " + large, "CHANGE two");
            assertThat(sql.run("TABLE $.written")).containsExactly("UPDATE casty_actor");
        }
    }

    /** Opens a journal that records the kind of statement with which it tries to write each batch. */
    private OpenJournal openRecording(List<String> statements) {
        var source = RoundTrips.observed(sql.url(), text -> {
            if (text.contains("batch AS MATERIALIZED")) {
                statements.add(text.contains("inserted AS") || text.contains("created AS") ? "full" : "tails");
            }
        });
        return PostgresJournal.of(source).schema(sql.schema()).open();
    }

    @Test
    void aStatementForTailsAloneIsTriedUntilAStateHasOtherRows() {
        var statements = new CopyOnWriteArrayList<String>();
        try (var open = openRecording(statements)) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            append(open, "/a", 2, Kind.SNAPSHOT, "two").join();
            append(open, "/a", 3, Kind.CHANGE, "three").join();
            assertThat(statements).containsExactly("full", "tails", "tails");
            statements.clear();

            for (int i = 4; i < 20; i += 2) {
                append(open, "/a", i, Kind.SNAPSHOT, "x".repeat(3000)).join();
                append(open, "/a", i + 1, Kind.SNAPSHOT, "small").join();
                assertThat(sql.run("SELECT key FROM $.casty_entry")).isEmpty();
            }
            assertThat(statements).hasSize(17).containsOnlyOnce("tails");
        }
    }

    @Test
    void aCachedStatementForTailsAloneFailsInAnotherTableVersion() {
        var statements = new CopyOnWriteArrayList<String>();
        try (var open = openRecording(statements)) {
            for (int i = 1; i < 10; i++) {
                append(open, "/a", i, Kind.CHANGE, "x").join();
            }
            sql.run("ALTER TABLE $.casty_entry RENAME piece_total TO later; INSERT INTO $.casty_version VALUES (5)");
            statements.clear();

            assertThatThrownBy(append(open, "/a", 10, Kind.CHANGE, "x")::join).hasMessageContaining("have version 5");

            assertThat(statements).containsExactly("tails");
            assertThat(sql.value("SELECT sequence FROM $.casty_actor")).isEqualTo("9");
        }
    }

    @Test
    void aFullTailMovesIntoOneEntryRow() {
        try (var open = sql.journal().open()) {
            for (int i = 1; i <= 4; i++) {
                append(open, "/a", i, Kind.CHANGE, "x".repeat(300)).join();
            }

            assertThat(sql.run("SELECT entries FROM $.casty_entry")).containsExactly("3");
            assertThat(sql.run("SELECT tail_entries FROM $.casty_actor")).containsExactly("1");
        }
    }

    @Test
    void aSnapshotAndADeletionLeaveNoEarlierValueBehind() {
        try (var open = sql.journal().open()) {
            for (var key : List.of("/replaced", "/deleted")) {
                append(open, key, 1, Kind.SNAPSHOT, "secret".repeat(500)).join();
                append(open, key, 2, Kind.CHANGE, "secret").join();
            }
            append(open, "/replaced", 3, Kind.SNAPSHOT, "new").join();
            append(open, "/deleted", 3, Kind.DELETION, "").join();

            assertThat(sql.run("SELECT key FROM $.casty_entry")).isEmpty();
            assertThat(sql.run("SELECT encode(tail, 'escape') FROM $.casty_actor ORDER BY key"))
                    .containsExactly(null, "new");
        }
    }

    /** Writes with a claim take the fast path, or the general one after a refusal. Those without have a third. */
    @Test
    void randomEntriesAreReadBackWhicheverStatementHasWrittenThem() {
        var random = new Random(1);
        int rounds = Depth.scaled(60);
        var journal = sql.journal().timeout(Eventually.LIMIT);
        var models =
                IntStream.range(0, 8).mapToObj(each -> new Model("key-" + each)).toList();
        try (var node = journal.openShared()) {
            node.fence(CLAIM.range(), CLAIM.token()).join();
            for (int round = 0; round < rounds; round++) {
                if (round == rounds / 6) {
                    sql.moveTailsIntoRows();
                }
                if (random.nextInt(3) == 0) {
                    var _ = write(node, true, "out-of-sequence", 2, Kind.CHANGE, "");
                }
                models.stream().map(each -> each.change(node, random)).toList().forEach(CompletableFuture::join);

                for (var each : models) {
                    assertThat(entries(node, each.key)).as("round %d", round).isEqualTo(each.entries);
                }
            }
        }
    }

    private static CompletableFuture<Void> write(
            OpenSharedJournal node, boolean isClaimed, String key, long sequence, Kind kind, String text) {
        return isClaimed
                ? FutureReceipt.of(receipt -> node.append(CLAIM, key, sequence, kind, text.getBytes(UTF_8), receipt))
                : append(node, key, sequence, kind, text);
    }

    /** The entries that one key must have. */
    private static final class Model {
        final String key;
        final List<String> entries = new ArrayList<>();
        long sequence;

        Model(String key) {
            this.key = key;
        }

        CompletableFuture<Void> change(OpenSharedJournal node, Random random) {
            boolean isClaimed = random.nextInt(4) > 0;
            var writes = Stream.generate(() -> next(node, isClaimed, random)).limit(1 + random.nextInt(3));
            return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new));
        }

        private CompletableFuture<Void> next(OpenSharedJournal node, boolean isClaimed, Random random) {
            int choice = random.nextInt(20);
            var kind = choice == 0 && !entries.isEmpty() ? Kind.DELETION : choice < 3 ? Kind.SNAPSHOT : Kind.CHANGE;
            sequence = entries.isEmpty() && random.nextBoolean() ? 1 : sequence + 1;
            int size = kind == Kind.DELETION ? 0 : SIZES[random.nextInt(SIZES.length)];
            var text = String.valueOf((char) ('a' + sequence % 26)).repeat(size);
            if (kind != Kind.CHANGE) {
                entries.clear();
            }
            if (kind != Kind.DELETION) {
                entries.add(kind + " " + text);
            }
            return write(node, isClaimed, key, sequence, kind, text);
        }
    }
}
