package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SupersededException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tables that go back in time while the server and the connections stay up, which is the hardest loss to notice. */
class LostCommitsTest {
    private static final List<String> TABLES = List.of("actor", "entry", "writer", "fence");

    private final Sql sql = new Sql();

    /** Sends no heartbeat during a test. */
    private final PostgresJournal journal = sql.journal().lease(Duration.ofHours(1));

    private static String forEachTable(String statement) {
        return TABLES.stream().map(each -> statement.replace("#", each)).collect(Collectors.joining(";"));
    }

    private void backUp() {
        sql.run(forEachTable("CREATE TABLE $.backup_# AS TABLE $.casty_#"));
    }

    /**
     * Starts a transaction that empties each table with the given statement, and fills it from the backup. Every
     * transaction of a node starts at the writer table, so locking that first avoids a deadlock, and a serialization
     * failure if the server's default isolation level is higher.
     */
    private Connection beginRestore(String emptyTable) throws SQLException {
        return sql.hold("LOCK $.casty_writer;" + forEachTable(emptyTable + "; INSERT INTO $.casty_# TABLE $.backup_#"));
    }

    /** Keeps the tables' files, so that only the batch counters show the loss. */
    private void restoreRows() throws SQLException {
        try (var restore = beginRestore("DELETE FROM $.casty_#")) {
            restore.commit();
        }
    }

    /**
     * Creates new files, as {@code pg_restore} does. The operation is requested before the restore commits, because the
     * node's maintenance could otherwise notice the restore first.
     */
    private <T> CompletableFuture<T> restoreDumpDuring(Supplier<CompletableFuture<T>> operation) throws SQLException {
        try (var restore = beginRestore("TRUNCATE $.casty_# CASCADE")) {
            var result = operation.get();
            restore.commit();
            return result;
        }
    }

    private static CompletableFuture<Void> write(OpenSharedJournal node, long token, long sequence) {
        return FutureReceipt.of(
                receipt -> node.append(new Claim(7, token), "/a", sequence, Kind.CHANGE, new byte[1], receipt));
    }

    @Test
    void aSingleProcessStopsInsteadOfWritingAfterALoss() throws SQLException {
        try (var open = journal.open()) {
            backUp();
            append(open, "/sender", 1, Kind.CHANGE, "lost").join();
            restoreRows();

            assertThatThrownBy(() -> append(open, "/receiver", 1, Kind.CHANGE, "depends on it")
                            .join())
                    .hasMessageContaining("has lost commits: it has 0 of the 1 batches");
            assertThat(open.lost("/any")).hasMessageContaining("Restart the process");
            assertThat(open.obstacle().map(Obstacle::lasting)).contains(true);
            assertThat(sql.run("SELECT key FROM $.casty_actor")).isEmpty();
        }
    }

    @Test
    @Slow
    void anIdleProcessNoticesALoss() throws SQLException {
        try (var open = journal.lease(Duration.ofMillis(250)).open()) {
            backUp();
            append(open, "/a", 1, Kind.CHANGE, "lost").join();
            restoreRows();

            Eventually.holds(() -> assertThat(open.lost("/a")).hasMessageContaining("has lost commits"));
        }
    }

    @Test
    void aNodeThatHasLostCommitsStartsAGenerationForAllNodes() throws SQLException {
        try (var first = journal.openShared();
                var second = journal.openShared()) {
            first.fence(7, 1).join();
            backUp();
            write(first, 1, 1).join();
            restoreRows();

            assertThatThrownBy(() -> write(first, 1, 2).join()).hasCauseInstanceOf(SupersededException.class);
            assertThatThrownBy(() -> write(second, 1, 1).join()).hasCauseInstanceOf(SupersededException.class);
            long generation = first.generation();
            assertThat(generation).isGreaterThan(1).isEqualTo(second.generation());
            assertThat(second.fence(7, 2).join())
                    .as("a token that is too small")
                    .isEqualTo(generation);
            assertThat(second.fence(7, generation).join()).isEqualTo(generation);
            write(second, generation, 1).join();
        }
    }

    @Test
    @Slow
    void aNodeThatHasLostNothingItselfNoticesARestoredDump() throws SQLException {
        try (var node = journal.openShared()) {
            backUp();
            var read = restoreDumpDuring(() -> node.readAsync("/a"));

            assertThatThrownBy(read::join).hasCauseInstanceOf(JournalUnavailableException.class);
            assertThat(node.generation()).isPositive();
            assertThat(node.read("/a").entries()).isEmpty();
        }
    }

    @Test
    @Slow
    void aRegisterWriteFromBeforeTheLossFails() throws SQLException {
        try (var node = journal.openShared()) {
            backUp();
            var write = restoreDumpDuring(() -> append(node, "register", 1, Kind.CHANGE, "x"));

            assertThatThrownBy(write::join).hasCauseInstanceOf(JournalUnavailableException.class);
            assertThat(sql.run("SELECT key FROM $.casty_actor")).isEmpty();
        }
    }

    @Test
    @Slow
    void aNodeContinuesAfterARestoreFromBeforeItsStart() throws SQLException {
        journal.open().close();
        backUp();
        try (var node = journal.lease(Duration.ofMillis(250)).openShared()) {
            restoreRows();

            Eventually.holds(() -> assertThat(node.generation()).isPositive());
            node.fence(7, node.generation()).join();
            write(node, node.generation(), 1).join();
        }
    }

    @Test
    @Slow
    void aReconnectKeepsTheGeneration() {
        try (var node = journal.openShared()) {
            node.fence(7, 1).join();
            write(node, 1, 1).join();
            sql.run("SELECT pg_terminate_backend(backend) FROM $.casty_writer");

            write(node, 1, 2).join();
            assertThat(node.generation()).isZero();
        }
    }

    @Test
    void aProcessDoesNotWriteUnderTheLeaseThatAnotherTookAfterARestore() throws SQLException {
        journal.open().close();
        backUp();
        try (var old = journal.open()) {
            restoreRows();
            try (var successor = journal.open()) {
                assertThatThrownBy(
                                () -> append(old, "/a", 1, Kind.CHANGE, "old").join())
                        .hasMessageContaining("has lost commits");
                append(successor, "/a", 1, Kind.CHANGE, "new").join();
            }
        }
    }

    @Test
    @Slow
    void aProcessDoesNotResumeAfterAnotherHasUsedTheTables() {
        try (var paused = journal.open()) {
            journal.lease(Duration.ofMillis(1)).open().close();

            assertThatThrownBy(() -> append(paused, "/a", 1, Kind.CHANGE, "x").join())
                    .hasMessageContaining("was taken over");
        }
    }
}
