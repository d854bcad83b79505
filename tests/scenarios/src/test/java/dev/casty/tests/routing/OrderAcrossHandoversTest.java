package dev.casty.tests.routing;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.routing.Notebook.Read;
import dev.casty.tests.routing.Notebook.Stop;
import dev.casty.tests.routing.Notebook.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Two nodes keep sending numbered messages to random notebooks while other nodes join and leave. */
class OrderAcrossHandoversTest {
    private static final int SENDERS = 2;
    /** Several actors per shard, so that one actor's lookup changes the route of the others. */
    private static final List<Long> KEYS = LongStream.range(0, 8)
            .mapToObj(first -> Notebooks.neighbors(first, 4))
            .flatMap(List::stream)
            .distinct()
            .toList();

    @Test
    void everyMessageArrivesOnceAndInItsSendersOrder() {
        Seeds.forEach(
                Depth.of(1, 3, 200),
                seed -> ClusterSimulation.runWithSharedJournal(seed, SENDERS + 1, cluster -> {
                    var load = new Load(cluster);
                    cluster.advance(ofSeconds(5));
                    cluster.delay(ofMillis(1), ofMillis(40));
                    load.sendFor(ofMillis(500));
                    int first = cluster.join();
                    load.sendFor(ofSeconds(2));
                    int second = cluster.join();
                    load.sendFor(ofSeconds(1));
                    var leaves = CompletableFuture.allOf(cluster.leaveAsync(SENDERS), cluster.leaveAsync(first));
                    load.sendUntil(leaves::isDone);
                    load.sendUntil(cluster.leaveAsync(second)::isDone);
                    load.sendFor(ofMillis(200));
                    load.check();
                }));
    }

    /** Messages are numbered in the order of sending, and the remainder of a number is its sender. */
    private static final class Load {
        private final ClusterSimulation cluster;
        private final Random random;
        private final Map<Long, List<Integer>> sent = new HashMap<>();
        private int next;

        Load(ClusterSimulation cluster) {
            this.cluster = cluster;
            random = new Random(cluster.seed());
        }

        void sendFor(Duration time) {
            var end = cluster.now().plus(time);
            sendUntil(() -> cluster.now().compareTo(end) >= 0);
        }

        void sendUntil(BooleanSupplier isOver) {
            while (!isOver.getAsBoolean()) {
                for (int left = 8; left > 0; left--) {
                    sendOne();
                }
                cluster.advance(ofMillis(10));
            }
        }

        private void sendOne() {
            long key = KEYS.get(random.nextInt(KEYS.size()));
            var notebook = NotebookRef.of(cluster.node(next % SENDERS), key);
            if (random.nextInt(100) == 0) {
                notebook.send(new Stop());
            }
            notebook.send(new Write(next));
            sent.computeIfAbsent(key, _ -> new ArrayList<>()).add(next++);
        }

        void check() {
            cluster.delay(Duration.ZERO, Duration.ZERO);
            for (int sender = 0; sender < SENDERS; sender++) {
                for (long key : KEYS) {
                    var received = NotebookRef.of(cluster.node(sender), key).ask(new Read());
                    assertThat(from(sender, received)).as("notebook %d", key).isEqualTo(from(sender, sent.get(key)));
                }
            }
        }

        private static List<Integer> from(int sender, List<Integer> numbers) {
            return numbers.stream().filter(each -> each % SENDERS == sender).toList();
        }
    }
}
