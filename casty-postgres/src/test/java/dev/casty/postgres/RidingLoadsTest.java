package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Loads that arrive while the writer is busy share the round trip of its next commit. */
class RidingLoadsTest {
    /** Long enough that a load never gives up on the writer. */
    private static final Duration PATIENT = Duration.ofDays(1);

    private final Sql sql = new Sql();
    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
    private OpenJournal journal;
    private long commits;

    private void open(Duration timeout) {
        journal = PostgresJournal.of(RoundTrips.observed(sql.url(), this::observe))
                .schema(sql.schema())
                .timeout(timeout)
                .open();
        append(journal, "/small", 1, Kind.SNAPSHOT, "small").join();
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private void observe(String roundTrip) {
        boolean isCommit = roundTrip.contains("batch AS MATERIALIZED");
        if (roundTrip.contains("ROWS UNBOUNDED PRECEDING")) {
            reads.add(isCommit ? "with a commit" : "alone");
        }
        if (roundTrip.contains("WHERE hash = ANY")) {
            reads.add(
                    isCommit
                            ? "lookup with a commit"
                            : roundTrip.contains("UNBOUNDED") ? "lookup with states" : "lookup alone");
        }
        if (isCommit) {
            beforeCommit.getAndSet(() -> {}).run();
        }
    }

    /** Makes requests on the writer thread in the middle of a commit, so that they form the next batch. */
    private <T> T duringACommit(Supplier<T> requests) {
        var result = new CompletableFuture<T>();
        beforeCommit.set(() -> result.complete(requests.get()));
        append(journal, "/busy", ++commits, Kind.CHANGE, "x").join();
        return result.join();
    }

    private List<CompletableFuture<Stored>> loadWithAnEntry(long sequence, String... keys) {
        return duringACommit(() -> {
            var unused = append(journal, "/other", sequence, Kind.CHANGE, "x");
            return List.of(keys).stream().map(journal::readAsync).toList();
        });
    }

    private static String text(CompletableFuture<Stored> load) {
        return load.join().entries().stream()
                .map(each -> new String(each.payload(), UTF_8))
                .reduce("", String::concat);
    }

    @Test
    void loadsShareTheRoundTripOfTheNextCommit() {
        open(PATIENT);

        assertThat(loadWithAnEntry(1, "/small", "/new"))
                .map(RidingLoadsTest::text)
                .containsExactly("small", "");
        assertThat(reads).containsExactly("with a commit");
    }

    @Test
    void lookupsShareItTooAndLeaveALargeReplyToTheReaders() {
        open(PATIENT);
        var large = "x".repeat(5000);
        Requests.answer(journal, 2, Requests.row("/small", "one", "paid"), Requests.row("/small", "large", large))
                .join();

        var lookups = duringACommit(() -> {
            var unused = append(journal, "/small", 3, Kind.CHANGE, "x");
            return Stream.of("one", "new", "large")
                    .map(id -> Requests.of(journal).find("/small", id))
                    .toList();
        });

        assertThat(lookups).map(each -> Requests.reply(each.join())).containsExactly("paid", "unknown", large);
        assertThat(reads).containsExactly("lookup with a commit", "lookup alone", "lookup alone");
    }

    @Test
    void loadsWithoutAnEntryGoAlone() {
        open(PATIENT);

        assertThat(text(duringACommit(() -> journal.readAsync("/small")))).isEqualTo("small");
        assertThat(reads).containsExactly("alone");
    }

    @Test
    void aLargeStateIsLeftToTheReaders() {
        open(PATIENT);
        var large = "x".repeat(200_000);
        append(journal, "/large", 1, Kind.SNAPSHOT, large).join();

        assertThat(loadWithAnEntry(1, "/small", "/large"))
                .map(RidingLoadsTest::text)
                .containsExactly("small", large);
        assertThat(reads).containsExactly("with a commit", "alone");
    }

    @Test
    void theLoadsOfARefusedBatchAreAnsweredByTheReaders() {
        open(PATIENT);

        assertThat(loadWithAnEntry(7, "/small")).map(RidingLoadsTest::text).containsExactly("small");
        assertThat(reads).containsExactly("with a commit", "alone");
    }

    @Test
    void aDamagedStateFailsOnlyItsOwnLoad() {
        open(PATIENT);
        append(journal, "/damaged", 1, Kind.SNAPSHOT, "x".repeat(2000)).join();
        sql.run("UPDATE $.casty_entry SET entries = 2 WHERE key = '/damaged'");

        var loads = loadWithAnEntry(1, "/damaged", "/small");

        assertThat(loads.getFirst())
                .failsWithin(Eventually.LIMIT)
                .withThrowableThat()
                .withMessageContaining("damaged");
        assertThat(text(loads.getLast())).isEqualTo("small");
        assertThat(journal.read("/other").sequence()).isEqualTo(1);
    }

    @Test
    void aLoadDoesNotWaitForAWriterThatStalls() {
        open(Eventually.LIMIT);

        var duringTheStall = duringACommit(() -> text(journal.readAsync("/small")));

        assertThat(duringTheStall).isEqualTo("small");
        assertThat(reads).containsExactly("alone");
    }
}
