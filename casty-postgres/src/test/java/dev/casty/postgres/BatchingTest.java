package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the entries of one batch affect each other, and the reads that arrive meanwhile. */
@Slow
class BatchingTest {
    private static final Claim CLAIM = new Claim(1, 5);

    private final Sql sql = new Sql();
    private final OpenSharedJournal node =
            sql.journal().timeout(Eventually.LIMIT).openShared();

    @BeforeEach
    void createTwoActors() {
        node.fence(CLAIM.range(), CLAIM.token()).join();
        change(CLAIM, "/blocked", 1).join();
        change(CLAIM, "/old", 1).join();
    }

    @AfterEach
    void close() {
        node.close();
    }

    private CompletableFuture<Void> change(Claim claim, String key, long sequence) {
        return FutureReceipt.of(receipt -> node.append(claim, key, sequence, Kind.CHANGE, new byte[1], receipt));
    }

    /** Blocks the writer until the returned transaction ends, so that the next entries share a batch. */
    private Connection blockWriter() throws SQLException {
        var lock = sql.hold("SELECT FROM $.casty_actor WHERE key = '/blocked' FOR UPDATE");
        var _ = change(CLAIM, "/blocked", 2);
        var waiting = "SELECT pid FROM pg_locks WHERE locktype = 'tuple' AND relation = '$.casty_actor'::regclass";
        Eventually.holds(() -> assertThat(sql.run(waiting)).isNotEmpty());
        return lock;
    }

    @Test
    void aReadWaitsOnlyForTheEntriesOfItsOwnKey() throws SQLException {
        try (var lock = blockWriter()) {
            var blocked = node.readAsync("/blocked");

            assertThat(node.readAsync("/old")).succeedsWithin(Eventually.LIMIT);
            assertThat(blocked).isNotDone();
            lock.rollback();
            assertThat(blocked.join().sequence()).isEqualTo(2);
        }
    }

    @Test
    void aSecondFirstEntryIsRefusedAlone() throws SQLException {
        assertRefusedAlone(CLAIM, 1, "does not follow the last one");
    }

    @Test
    void anEntryAfterAGapIsRefusedAlone() throws SQLException {
        assertRefusedAlone(CLAIM, 3, "does not follow the last one");
    }

    @Test
    void anEntryWithAnEarlierTokenOfTheSameRangeIsRefusedAlone() throws SQLException {
        assertRefusedAlone(new Claim(CLAIM.range(), CLAIM.token() - 1), 2, "another node owns the actor");
    }

    private void assertRefusedAlone(Claim claim, long sequence, String reason) throws SQLException {
        try (var lock = blockWriter()) {
            var others = List.of(change(CLAIM, "/new", 1), change(CLAIM, "/blocked", 3));
            var refused = change(claim, "/old", sequence);
            lock.rollback();

            assertThat(refused)
                    .failsWithin(Eventually.LIMIT)
                    .withThrowableThat()
                    .withMessageContaining(reason);
            others.forEach(CompletableFuture::join);
            assertThat(List.of("/new", "/blocked", "/old"))
                    .map(key -> node.read(key).entries().size())
                    .containsExactly(1, 3, 1);
        }
    }

    private static CommitEntry entry(Claim claim, String key, long sequence) {
        var content = new EntryContent.Sealed(new byte[1], null, Attachments.NONE);
        return new CommitEntry(claim, key, sequence, Kind.CHANGE, content);
    }

    private CompletableFuture<Void> commit(CommitEntry... entries) {
        return FutureReceipt.of(receipt -> new Commit(List.of(entries), receipt).submitTo(node));
    }

    @Test
    void aJointCommitIsWrittenOrRefusedAsAWhole() throws SQLException {
        sql.run("ALTER TABLE $.casty_actor ADD CHECK (key <> '/forbidden')");
        try (var lock = blockWriter()) {
            var written = List.of(change(CLAIM, "/a", 1), commit(entry(CLAIM, "/b", 1), entry(CLAIM, "/old", 2)));
            var refused = List.of(
                    commit(entry(CLAIM, "/c", 1), entry(CLAIM, "/gap", 2)),
                    commit(entry(CLAIM, "/d", 1), entry(new Claim(2, 1), "/unfenced", 1)),
                    commit(entry(CLAIM, "/e", 1), entry(CLAIM, "/forbidden", 1), entry(CLAIM, "/f", 1)),
                    commit(entry(CLAIM, "/g", 1), entry(CLAIM, "/f", 2)),
                    commit(entry(CLAIM, "/h", 1), entry(CLAIM, "/invalid", 0)));
            lock.rollback();

            written.forEach(CompletableFuture::join);
            assertThat(refused).allSatisfy(each -> assertThat(each).failsWithin(Eventually.LIMIT));
            assertThat(refused).allMatch(CompletableFuture::isCompletedExceptionally);
            assertThat(node.keys()).containsExactlyInAnyOrder("/blocked", "/old", "/a", "/b");
            assertThat(node.read("/old").sequence()).isEqualTo(2);
        }
    }
}
