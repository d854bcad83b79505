package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a single process, a refused commit takes only the later commits of its keys with it. */
class CommitChainsTest {
    private static final String WRITTEN = "written";
    private static final String REFUSED = "JournalException";
    private static final String TEMPORARY = "SequenceConflictException";

    private final Sql sql = new Sql();
    private final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
    private final AtomicInteger writes = new AtomicInteger();
    /** In the order in which the receipts were completed. */
    private final List<String> outcomes = new CopyOnWriteArrayList<>();

    private final OpenJournal journal = PostgresJournal.of(RoundTrips.observed(sql.url(), this::observe))
            .schema(sql.schema())
            .timeout(Eventually.LIMIT)
            .open();

    @AfterEach
    void close() {
        journal.close();
    }

    private void observe(String roundTrip) {
        if (roundTrip.contains("batch AS MATERIALIZED")) {
            writes.incrementAndGet();
            beforeCommit.getAndSet(() -> {}).run();
        }
    }

    /** Writes commits such as "a1 b2" in one batch. An entry is a key and a sequence number, and "!" makes it outdated. */
    private void writeBatch(String... commits) {
        beforeCommit.set(() -> {
            writes.set(0);
            Stream.of(commits).forEach(this::submit);
        });
        Ledger.append(journal, "/busy", 1, Kind.CHANGE, "x").join();
        Eventually.holds(() -> assertThat(outcomes).hasSameSizeAs(commits));
    }

    private void submit(String commit) {
        var done = new CompletableFuture<Void>();
        var _ = done.handle((result, failure) ->
                outcomes.add(failure == null ? WRITTEN : failure.getClass().getSimpleName()));
        var entries =
                Stream.of(commit.split(" ", -1)).map(CommitChainsTest::entry).toList();
        new Commit(entries, new FutureReceipt(done)).submitTo(journal);
    }

    private static CommitEntry entry(String text) {
        var content = new EntryContent.Sealed(new byte[1], null, Attachments.NONE);
        long sequence = Long.parseLong(text.substring(1).replace("!", ""));
        return new CommitEntry(null, "/" + text.charAt(0), sequence, Kind.CHANGE, content, () -> text.endsWith("!"));
    }

    private List<String> stored() {
        return sql.run("SELECT substr(key, 2) || sequence FROM $.casty_actor WHERE key <> '/busy' ORDER BY key");
    }

    @Test
    void aLongChainIsWrittenInOneStatement() {
        writeBatch(
                IntStream.rangeClosed(1, 500).mapToObj(i -> "a" + i + " b" + i).toArray(String[]::new));

        assertThat(outcomes).containsOnly(WRITTEN);
        assertThat(writes).hasValue(1);
        assertThat(stored()).containsExactly("a500", "b500");
    }

    @ParameterizedTest
    @CsvSource({"x1," + REFUSED, "y2," + REFUSED, "y0," + REFUSED, "e3," + REFUSED, "y1!," + TEMPORARY})
    void earlierAndIndependentCommitsSurviveARefusal(String culprit, String failure) {
        sql.run("ALTER TABLE $.casty_actor ADD CHECK (key <> '/x')");

        writeBatch("a1 b1 e1", "b2", "b3 " + culprit, "a2 c1", "b4 c2", "c3", "a3 d1");

        assertThat(outcomes).containsExactly(WRITTEN, WRITTEN, failure, WRITTEN, TEMPORARY, TEMPORARY, WRITTEN);
        assertThat(stored()).containsExactly("a3", "b2", "c1", "d1", "e1");
    }

    @Test
    void theCommitsOfOneKeyHaveOutcomesOfTheirOwn() {
        sql.run("ALTER TABLE $.casty_actor ADD CHECK (sequence < 3)");

        writeBatch("a1", "a2", "a3", "a4");

        assertThat(outcomes).containsExactly(WRITTEN, WRITTEN, REFUSED, TEMPORARY);
        assertThat(stored()).containsExactly("a2");
    }

    @Test
    void aDependentCommitIsRefusedEvenIfItsSequenceNumberFits() {
        Ledger.append(journal, "/a", 1, Kind.CHANGE, "x").join();
        // The writer skips a number like this after a batch of unknown outcome.
        sql.run("UPDATE $.casty_actor SET sequence = 2");

        writeBatch("a2", "b1", "a3 b2");

        assertThat(outcomes).containsExactly(REFUSED, WRITTEN, TEMPORARY);
        assertThat(stored()).containsExactly("a2", "b1");
    }
}
