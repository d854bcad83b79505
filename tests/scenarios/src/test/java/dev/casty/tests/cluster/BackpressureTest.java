package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskTimeoutException;
import dev.casty.Mailbox;
import dev.casty.Mailbox.WhenFull;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.puppet.Acquaintance;
import dev.casty.tests.puppet.AcquaintanceRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Backpressure from a full, blocking mailbox reaches senders on other nodes. */
class BackpressureTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int NOTES = 200;
    private static final int BATCH_SIZE = 10;
    private static final int SEEDS = Depth.scaled(10);

    private final List<String> deadLetters = new ArrayList<>();
    private LatchRef latch;
    private SlowpokeRef slowpoke;
    /** Each node's ref to the slow actor. */
    private final List<SlowpokeRef> refs = new ArrayList<>();

    /** Spawns the slow actor on node 0 and blocks it. */
    private void startBlockedActor(ClusterSimulation cluster) {
        deadLetters.clear();
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node)
                    .events()
                    .subscribe(SystemEvent.DeadLetter.class, each -> deadLetters.add(each.toString()));
        }
        latch = cluster.node(0).actor(LatchRef.spec());
        slowpoke = cluster.node(0)
                .actor(
                        "slowpoke",
                        SlowpokeRef.spec()
                                .mailbox(Mailbox.bounded(3, WhenFull.BLOCK))
                                .scope(ClusterScope.cluster().onThisNode()));
        slowpoke.ask(new Slowpoke.Notes());
        refs.clear();
        for (int node = 0; node < cluster.size(); node++) {
            SlowpokeRef there =
                    cluster.node(node).actor("slowpoke", SlowpokeRef.spec().scope(ClusterScope.cluster()));
            there.ask(new Slowpoke.Notes());
            refs.add(there);
        }
        slowpoke.send(new Slowpoke.WaitFor(latch));
        cluster.advance(Duration.ofSeconds(1));
    }

    /**
     * Makes an actor on each of these nodes send its notes in small batches. Each future completes when a last batch is
     * sent.
     */
    private List<CompletableFuture<Integer>> send(ClusterSimulation cluster, int... nodes) {
        var noters = IntStream.of(nodes)
                .mapToObj(node -> cluster.node(node).actor(NoterRef.spec()))
                .toList();
        var sent = new ArrayList<CompletableFuture<Integer>>();
        for (int first = 0; first < NOTES; first += BATCH_SIZE) {
            sent.clear();
            for (int i = 0; i < nodes.length; i++) {
                var notes = new Noter.Send(refs.get(nodes[i]), "noter-" + i, first, BATCH_SIZE);
                sent.add(noters.get(i).askAsync(notes, LONG));
            }
            cluster.advance(Duration.ofMillis(10));
        }
        return sent;
    }

    @Test
    void remoteSendersBlockAndNothingIsLostOrReordered() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                startBlockedActor(cluster);
                var sent = send(cluster, 0, 1, 2, 0, 1, 2);
                disturb(cluster);
                assertThat(sent).noneMatch(CompletableFuture::isDone);

                latch.send(new Latch.Open());
                assertThat(cluster.await(LONG, () -> sent.stream().allMatch(CompletableFuture::isDone)))
                        .isTrue();
                cluster.advance(Duration.ofSeconds(10));

                var all = IntStream.range(0, NOTES).boxed().toList();
                assertThat(slowpoke.ask(new Slowpoke.Notes()))
                        .hasSize(6)
                        .allSatisfy((from, notes) -> assertThat(notes).isEqualTo(all));
                assertThat(deadLetters).isEmpty();
            });
        });
    }

    /** Breaks connections, too briefly for a node to be declared dead. */
    private static void disturb(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        cluster.loss(random.nextDouble(0.1));
        for (int i = 0; i < 5; i++) {
            cluster.isolate(random.nextInt(3));
            cluster.advance(Duration.ofMillis(random.nextInt(1000)));
            cluster.heal();
            cluster.advance(Duration.ofMillis(random.nextInt(2000)));
        }
    }

    @Test
    void messagesSentBeforeTheActorIsLocatedWaitForCapacity() {
        ClusterSimulation.run(1, 2, cluster -> {
            for (int node = 0; node < 2; node++) {
                var bounded = SlowpokeRef.spec().mailbox(Mailbox.bounded(3, WhenFull.BLOCK));
                SlowpokeRef there = cluster.node(node)
                        .actor(
                                "new-" + node,
                                bounded.scope(ClusterScope.cluster().onThisNode()));
                for (int i = 0; i < BATCH_SIZE; i++) {
                    there.send(new Slowpoke.Note("me", i));
                }
                assertThat(there.ask(new Slowpoke.Notes()).get("me")).hasSize(BATCH_SIZE);
            }
        });
    }

    @Test
    void aBlockedAskStillTimesOut() {
        ClusterSimulation.run(1, 2, cluster -> {
            startBlockedActor(cluster);
            var sent = send(cluster, 1).getFirst();
            var before = cluster.now();
            assertThatThrownBy(() -> refs.get(1).ask(new Slowpoke.Notes(), Duration.ofSeconds(2)))
                    .isInstanceOf(AskTimeoutException.class);
            assertThat(cluster.now().minus(before)).isLessThan(Duration.ofSeconds(3));
            assertThat(sent).isNotDone();
        });
    }

    @Test
    void otherActorsAreUnaffected() {
        ClusterSimulation.run(1, 2, cluster -> {
            startBlockedActor(cluster);
            var sent = send(cluster, 1).getFirst();
            var ledger = cluster.node(0)
                    .actor(
                            "other",
                            LedgerRef.spec("other").scope(ClusterScope.cluster().onThisNode()));
            ledger.ask(new Ledger.Where());
            var there = cluster.node(1).actor("other", LedgerRef.spec("other").scope(ClusterScope.cluster()));
            var before = cluster.now();
            for (int i = 0; i < 100; i++) {
                there.ask(new Ledger.Note("me", i));
            }
            assertThat(cluster.now().minus(before)).isLessThan(Duration.ofSeconds(2));
            assertThat(sent).isNotDone();
        });
    }

    @Test
    void otherActorsAreUnaffectedIfTheRefWasRestoredFromState() {
        ClusterSimulation.run(1, 2, cluster -> {
            var node = cluster.node(0);
            var bounded = SlowpokeRef.spec().mailbox(Mailbox.bounded(3, WhenFull.BLOCK));
            var acquaintance = node.actor(
                    "acquaintance",
                    AcquaintanceRef.spec().scope(ClusterScope.cluster().onThisNode()));
            var former = node.actor("slowpoke", bounded);
            acquaintance.ask(new Acquaintance.Meet(former));
            node.stop(former);
            var busy = node.actor("slowpoke", bounded);
            busy.ask(new Slowpoke.Notes());
            var opened = node.actor(LatchRef.spec());
            busy.send(new Slowpoke.WaitFor(opened));
            assertThatThrownBy(() -> acquaintance.ask(new Acquaintance.Fail()))
                    .isInstanceOf(ActorFailedException.class);

            AcquaintanceRef there =
                    cluster.node(1).actor("acquaintance", AcquaintanceRef.spec().scope(ClusterScope.cluster()));
            var known = (SlowpokeRef) there.ask(new Acquaintance.Introduce());
            for (int i = 0; i < BATCH_SIZE; i++) {
                known.send(new Slowpoke.Note("me", i));
            }
            there.ask(new Acquaintance.Introduce());
            opened.send(new Latch.Open());
            assertThat(known.ask(new Slowpoke.Notes()).get("me")).hasSize(BATCH_SIZE);
        });
    }

    @Test
    void stoppingTheActorUnblocksItsSenders() {
        ClusterSimulation.run(1, 2, cluster -> {
            startBlockedActor(cluster);
            var sent = send(cluster, 1).getFirst();
            assertThat(sent).isNotDone();
            cluster.node(0).stop(slowpoke);
            latch.send(new Latch.Open());
            cluster.advance(Duration.ofSeconds(10));
            assertThat(sent).isCompletedWithValue(BATCH_SIZE);
            assertThat(deadLetters).hasSize(NOTES);
            assertThatThrownBy(() -> refs.get(1).ask(new Slowpoke.Notes())).isInstanceOf(ActorStoppedException.class);
        });
    }
}
