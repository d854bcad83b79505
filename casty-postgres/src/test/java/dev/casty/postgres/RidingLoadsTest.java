package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Claim;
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

    private static final Claim CLAIM = new Claim(1, 1);

    private final Sql sql = new Sql();
    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
    private OpenJournal journal;
    private long commits;

    private PostgresJournal observed(Duration timeout) {
        return PostgresJournal.of(RoundTrips.observed(sql.url(), this::observe))
                .schema(sql.schema())
                .timeout(timeout);
    }

    private void open(Duration timeout) {
        journal = observed(timeout).open();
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
            var _ = append(journal, "/other", sequence, Kind.CHANGE, "x");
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
    void theLookupsOfANodeShareItTooAndLeaveALargeReplyToTheReaders() {
        var node = observed(PATIENT).openShared();
        journal = node;
        node.fence(CLAIM.range(), CLAIM.token()).join();
        var large = "x".repeat(5000);
        var lookups = new CopyOnWriteArrayList<CompletableFuture<String>>();
        answerOnNode(1, "large", large).join();

        beforeCommit.set(() -> {
            var _ = answerOnNode(3, "other", "paid");
            Stream.of("one", "new", "large").map(this::lookUp).forEach(lookups::add);
        });
        answerOnNode(2, "one", "paid").join();

        assertThat(lookups).map(CompletableFuture::join).containsExactly("paid", "unknown", large);
        assertThat(reads).containsExactly("lookup with a commit", "lookup alone", "lookup alone");
    }

    private CompletableFuture<Void> answerOnNode(long sequence, String id, String reply) {
        return Requests.answer(journal, CLAIM, sequence, new byte[1], Requests.row("/small", id, reply));
    }

    private CompletableFuture<String> lookUp(String id) {
        return Requests.of(journal).find("/small", id).thenApply(Requests::reply);
    }

    @Test
    void theLookupsOfASingleProcessDoNotWaitForACommit() {
        open(PATIENT);

        var lookup = duringACommit(() -> {
            var _ = append(journal, "/other", 1, Kind.CHANGE, "x");
            return lookUp("new");
        });

        assertThat(lookup.join()).isEqualTo("unknown");
        assertThat(reads).containsExactly("lookup alone");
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
