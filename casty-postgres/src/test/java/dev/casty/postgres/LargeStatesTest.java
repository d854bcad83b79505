package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Stored;
import dev.casty.postgres.journal.StateTables;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reads are batched by bytes, so they need no more memory for many large states than for a few. */
@Rotating
class LargeStatesTest {
    private static final int STATES = 50;
    private static final int STATE_BYTES = 1_000_000;

    private final Sql sql = new Sql();

    private static long bytes(Stored state) {
        return state.entries().stream().mapToLong(each -> each.payload().length).sum();
    }

    private static StateTables tables(String url, String schema) {
        return StateTables.at(url + "&schema=" + schema, Map.of());
    }

    @Test
    void aBatchEndsBetweenStatesAndReturnsEachOfThemWhole() {
        // The changes of each key. The batch limit falls before, inside and after a state, and within a chunked
        // payload.
        var changes = new LinkedHashMap<String, List<Integer>>();
        changes.put("/a", List.of(10));
        changes.put("/b", List.of(900_000, 900_000, 900_000));
        changes.put("/c", List.of());
        changes.put("/d", List.of(700_000, 10));
        changes.put("/e", List.of(3_500_000));
        changes.put("/f", List.of(10, 10));
        var expected = changes.values().stream()
                .map(each -> each.stream().mapToLong(size -> size).sum())
                .toList();
        try (var open = sql.journal().timeout(Eventually.LIMIT).open()) {
            changes.forEach((key, sizes) -> IntStream.range(0, sizes.size())
                    .forEach(i -> append(open, key, i + 1, Kind.CHANGE, "x".repeat(sizes.get(i)))
                            .join()));

            var reads = changes.keySet().stream().map(open::readAsync).toList();

            assertThat(reads).map(each -> bytes(each.join())).isEqualTo(expected);
        }
        try (var snapshot = tables(sql.url(), sql.schema()).read()) {
            var batches = new ArrayList<List<Long>>();
            for (var keys = List.copyOf(changes.keySet()); !keys.isEmpty(); ) {
                var states = snapshot.readLeading(keys);
                batches.add(states.stream().map(each -> bytes(each.stored())).toList());
                keys = keys.subList(states.size(), keys.size());
            }

            assertThat(batches)
                    .containsExactly(
                            List.of(10L),
                            List.of(2_700_000L),
                            List.of(0L, 700_010L),
                            List.of(3_500_000L),
                            List.of(20L));
        }
    }

    @Test
    @Slow
    void aSmallHeapCanReadCopyAndRefreshMoreThanItHolds() throws IOException, InterruptedException {
        try (var system = ActorSystem.builder()
                .askTimeout(Eventually.LIMIT)
                .journal(sql.journal().timeout(Eventually.LIMIT))
                .build()) {
            for (int i = 0; i < STATES; i++) {
                system.actor("p" + i, ParcelRef.spec()).ask(new Parcel.Write("x".repeat(STATE_BYTES), "note"));
            }
        }
        sql.run("DELETE FROM $.casty_state");
        sql.run("DROP TABLE IF EXISTS $.casty_view"); // so that no automatic backfill precedes the refresh
        assertThat(Jvm.of(SmallHeap.class, "-Xmx40m")
                        .run(sql.url(), sql.schema())
                        .requireSuccess())
                .contains("read " + STATES, "copied " + STATES, "refreshed " + STATES);
    }

    /** Visits all states in each way, and prints how many it has seen whole. */
    static final class SmallHeap {
        private SmallHeap() {}

        /** Arguments: the database URL and the schema. */
        public static void main(String... args) {
            var journal = PostgresJournal.at(args[0]).schema(args[1]).timeout(Duration.ofMinutes(1));
            try (var open = journal.readers(1).migrate(false).open()) {
                var reads = open.keys().stream()
                        .map(key -> open.readAsync(key).thenApply(state -> bytes(state) >= STATE_BYTES))
                        .toList();
                System.out.println(
                        "read " + reads.stream().filter(CompletableFuture::join).count());
            }
            try (var snapshot = tables(args[0], args[1]).read()) {
                var copied = new AtomicLong();
                snapshot.forEach((key, state) -> copied.addAndGet(bytes(state) >= STATE_BYTES ? 1 : 0));
                System.out.println("copied " + copied);
            }
            System.out.println("refreshed " + journal.refreshStates());
        }
    }
}
