package dev.casty.tests.routing;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.routing.Notebook.Nap;
import dev.casty.tests.routing.Notebook.Read;
import dev.casty.tests.routing.Notebook.Stop;
import dev.casty.tests.routing.Notebook.Watch;
import dev.casty.tests.routing.Notebook.Where;
import dev.casty.tests.routing.Notebook.Write;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Node 0 sends to the notebooks of one shard, which node 1 owns at first. */
class ShardRoutesTest {
    private static final Duration LATENCY = ofMillis(20);

    /** A cluster, and the keys of one shard to which node 0 has an open route. */
    private record Scene(ClusterSimulation cluster, List<Long> keys) {
        NotebookRef notebook(int index) {
            return NotebookRef.of(cluster.node(0), keys.get(index));
        }

        /** Returns how many round trips between nodes a read takes. */
        long roundTripsToRead(int index) {
            var start = cluster.now();
            notebook(index).ask(new Read());
            return cluster.now().minus(start).dividedBy(LATENCY.multipliedBy(2));
        }
    }

    private static void run(int nodes, Consumer<Scene> test) {
        Seeds.forEach(
                Depth.of(1, 1, 30),
                seed -> ClusterSimulation.runWithSharedJournal(seed, nodes, cluster -> test.accept(open(cluster, 1))));
    }

    private static Scene open(ClusterSimulation cluster, int owner) {
        cluster.advance(ofSeconds(8));
        long first = keysOn(cluster, owner).findFirst().orElseThrow();
        cluster.delay(LATENCY, LATENCY);
        return new Scene(cluster, Notebooks.neighbors(first, 6));
    }

    /** Returns the keys that a node hosts. Node 0 locates each key that the stream visits. */
    private static LongStream keysOn(ClusterSimulation cluster, int node) {
        var name = cluster.node(node).name();
        return LongStream.range(0, 1000)
                .filter(key ->
                        NotebookRef.of(cluster.node(0), key).ask(new Where()).equals(name));
    }

    @Test
    void theFirstMessageToAnActorNeedsNoLookup() {
        run(2, scene -> assertThat(scene.roundTripsToRead(1)).isEqualTo(1));
    }

    @Test
    void theRouteOpensToTheNextOwner() {
        run(2, scene -> {
            var cluster = scene.cluster();
            var moving = keysOn(cluster, 1).limit(20).boxed().toList();
            int next = cluster.join();
            cluster.leave(1);
            cluster.advance(ofSeconds(8));
            long moved =
                    keysOn(cluster, next).filter(moving::contains).findFirst().orElseThrow();

            assertThat(new Scene(cluster, Notebooks.neighbors(moved, 6)).roundTripsToRead(5))
                    .isEqualTo(1);
        });
    }

    @Test
    void aSlowActorKeepsItsOrderAndDoesNotHoldUpItsShardAfterAMove() {
        run(2, scene -> {
            var cluster = scene.cluster();
            IntStream.range(0, 60).forEach(_ -> scene.notebook(1).send(new Nap()));
            scene.notebook(1).send(new Write(1));
            scene.notebook(2).send(new Write(1));
            var leave = cluster.leaveAsync(1);
            while (!scene.notebook(3).ask(new Where()).equals(cluster.node(0).name())) {
                cluster.advance(ofMillis(200));
            }

            scene.notebook(1).send(new Write(2));
            scene.notebook(2).send(new Write(2));

            assertThat(scene.notebook(2).ask(new Read(), ofMillis(500))).containsExactly(1, 2);
            assertThat(scene.notebook(1).ask(new Read(), ofSeconds(90))).containsExactly(1, 2);
            cluster.await(leave);
        });
    }

    @Test
    void aBurstOfFirstMessagesWaitsForTheLoadAndIsNotRejected() {
        run(2, scene -> {
            int burst = 10_100;
            scene.cluster().slowJournal(ofMillis(100));
            scene.notebook(1).send(new Write(1));
            var replies = IntStream.range(0, burst)
                    .mapToObj(_ -> scene.notebook(1).askAsync(new Read()))
                    .toList();

            assertThat(scene.cluster().await(replies.getLast())).containsExactly(1);
            assertThat(replies).allMatch(each -> each.state() == Future.State.SUCCESS);
        });
    }

    @Test
    void aFirstMessageIsNotSentToAnOwnerThatRefusesConnections() {
        run(3, scene -> {
            scene.cluster().kill(1);
            assertThat(scene.notebook(1).askAsync(new Read())).isNotDone();
            scene.cluster().advance(ofMillis(300));

            scene.notebook(2).send(new Write(1));

            assertThat(scene.notebook(2).ask(new Read(), ofSeconds(20))).containsExactly(1);
        });
    }

    @Test
    void aStopDoesNotOvertakeTheFirstMessage() {
        run(2, scene -> {
            scene.cluster().slowJournal(ofMillis(100));
            scene.notebook(1).send(new Write(1));
            scene.cluster().node(0).stop(scene.notebook(1));
            scene.notebook(1).send(new Write(2));

            assertThat(scene.notebook(1).ask(new Read())).containsExactly(1, 2);
        });
    }

    @Test
    void anActorThatWasNeverLocatedCanBeWatched() {
        run(2, scene -> {
            long local = keysOn(scene.cluster(), 0).findFirst().orElseThrow();
            var watcher = NotebookRef.of(scene.cluster().node(0), local);
            scene.notebook(1).ask(new Write(1));
            watcher.ask(new Watch(scene.keys().get(1)));
            scene.cluster().advance(ofSeconds(1));
            assertThat(watcher.ask(new Read())).isEmpty();

            scene.notebook(1).ask(new Stop());
            scene.cluster().advance(ofSeconds(1));

            assertThat(watcher.ask(new Read())).containsExactly(-1);
        });
    }

    @Test
    void aMessageByKeyDoesNotReachAnActorOfAnotherClass() {
        run(2, scene -> {
            var name = "notebook-" + scene.keys().get(1);
            var other = scene.cluster().node(1).actor(name, ScrapbookRef.spec().scope(ClusterScope.cluster()));
            other.ask(new Write(1));

            assertThatThrownBy(() -> scene.notebook(1).ask(new Write(2)))
                    .isInstanceOf(UnknownTypeException.class)
                    .hasMessageContaining("belongs to a " + Scrapbook.class.getName());
            assertThat(other.ask(new Read())).containsExactly(1);
        });
    }

    @Test
    void aSpawnedRefEqualsAKeyedOneAndKeepsItsOrder() {
        run(2, scene -> {
            long key = scene.keys().get(1);
            var keyed = scene.notebook(1);
            keyed.send(new Write(1));
            var spawned = scene.cluster()
                    .node(0)
                    .actor("notebook-" + key, NotebookRef.spec(key).scope(ClusterScope.cluster()));
            spawned.send(new Write(2));
            keyed.send(new Write(3));

            assertThat(spawned).isEqualTo(keyed).hasSameHashCodeAs(keyed);
            assertThat(keyed.ask(new Read())).containsExactly(1, 2, 3);
        });
    }
}
