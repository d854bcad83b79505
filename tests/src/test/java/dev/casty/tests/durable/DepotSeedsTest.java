package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Supervision;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.Simulation;
import dev.casty.tests.durable.Depot.Contents;
import dev.casty.tests.durable.Depot.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/**
 * Runs random operations on a durable actor with a large state, behaviors, timers, a stash and continuations, while
 * handlers fail and the journal rejects writes. Its fields must be recovered atomically, no acknowledged change may be
 * lost, and every ask must complete.
 */
class DepotSeedsTest {
    private static final long SEEDS = Depth.of(15, 100, 6_000);
    private static final int STEPS = 200;
    private static final Duration LONG = Duration.ofDays(1);
    private static final Supervision TOLERANT = Supervision.restart().maxRestarts(1_000_000);

    @Test
    void fieldsThatChangeTogetherAreRecoveredTogether() {
        Seeds.forEach(SEEDS, seed -> {
            var journal = new SlowJournal().hold();
            if (seed % 2 == 1) {
                journal.allowCoalescing();
            }
            var history = new Depot.History();
            var replies = new ArrayList<CompletableFuture<Contents>>();
            Simulation.run(seed, journal, simulation -> play(simulation, journal, history, replies));

            assertThat(replies).as("seed " + seed).allMatch(CompletableFuture::isDone);
            var seen = replies.stream()
                    .filter(each -> each.state() == Future.State.SUCCESS)
                    .map(CompletableFuture::join)
                    .toList();
            assertThat(seen).as("seed " + seed).isNotEmpty().allMatch(history::has);
            int last = seen.stream().mapToInt(Contents::change).max().orElse(0);
            Simulation.run(seed, journal, simulation -> {
                var found = depot(simulation, history).ask(new Depot.Look());
                assertThat(found.change()).isGreaterThanOrEqualTo(last);
                assertThat(found).matches(history::has);
            });
        });
    }

    private static DepotRef depot(Simulation simulation, Depot.History history) {
        return simulation.system().actor("depot", DepotRef.spec(history).supervision(TOLERANT));
    }

    private static void play(
            Simulation simulation,
            SlowJournal journal,
            Depot.History history,
            List<CompletableFuture<Contents>> replies) {
        var random = new SplittableRandom(simulation.seed());
        var depot = depot(simulation, history);
        var orders = new ArrayList<CompletableFuture<Store>>();
        for (int step = 0; step < STEPS; step++) {
            var store = new Store(random.nextInt(20), random.nextInt(10_000));
            switch (random.nextInt(18)) {
                case 0, 1, 2, 3 -> replies.add(depot.askAsync(store, LONG));
                case 4 -> replies.add(depot.askAsync(new Depot.Fail(store), LONG));
                case 5 -> replies.add(depot.askAsync(new Depot.Close(), LONG));
                case 6 -> replies.add(depot.askAsync(new Depot.Open(), LONG));
                case 7 -> depot.send(new Depot.StoreLater(Duration.ofMillis(random.nextInt(5)), store));
                case 8 -> {
                    var order = new CompletableFuture<Store>();
                    orders.add(order);
                    replies.add(depot.askAsync(new Depot.StoreWhenDone(order), LONG));
                }
                case 9 -> orders.forEach(each -> each.complete(store));
                case 10, 11 -> simulation.advance(Duration.ofMillis(random.nextInt(3)));
                case 12 -> {
                    if (random.nextInt(5) == 0) {
                        journal.refuseForSpace();
                    }
                }
                case 13 -> replies.add(depot.askAsync(new Depot.Look(), LONG));
                default -> journal.write();
            }
        }
        orders.forEach(each -> each.complete(new Store(1, 1)));
        // Every change acknowledged so far must be in the journal, because the remaining writes are rejected.
        simulation.advance(Duration.ofMillis(1));
        journal.refuse("no power");
        simulation.advance(Duration.ofSeconds(1));
        journal.refuse("no power");
        journal.writeAll();
        replies.add(depot.askAsync(new Depot.Open(), LONG));
        simulation.advance(Duration.ofSeconds(1));
    }
}
