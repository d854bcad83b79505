package dev.casty.postgres;

import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a cluster of real processes that discover each other through the database. */
@Slow
@Rotating
class ClusterProcessesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** Enough visits for each turnstile to get some. */
    private static final int MORE = Math.max(2 * Visitors.TURNSTILES, Depth.scaled(500));

    private final String schema = "casty_" + UUID.randomUUID().toString().replace("-", "");
    private final List<NodeProcess> others = new ArrayList<>();
    private ClusterSystem system;

    @BeforeEach
    void start() {
        var journal = PostgresJournal.at(TestDatabase.url()).schema(schema);
        system = ClusterSystem.start(NodeProcess.config(journal));
        others.add(startNode());
        others.add(startNode());
        await().atMost(TIMEOUT).until(() -> system.members().size() == 3);
    }

    private NodeProcess startNode() {
        return NodeProcess.start(TestDatabase.url(), schema);
    }

    @AfterEach
    void end() {
        others.forEach(NodeProcess::kill);
        system.close();
    }

    private static void awaitMore(Visitors visitors) {
        long before = visitors.passed();
        await().atMost(TIMEOUT).until(() -> visitors.passed() > before + MORE);
    }

    @Test
    void nothingIsLostWhenNodesAreKilledPausedAndReplaced() {
        try (var visitors = new Visitors(system, 8)) {
            awaitMore(visitors);
            others.removeFirst().kill();
            awaitMore(visitors);
            others.add(startNode());
            awaitMore(visitors);

            var paused = others.getFirst();
            paused.pause(true);
            await().atMost(TIMEOUT)
                    .until(() -> system.members().stream()
                            .noneMatch(each -> each.nodeId().equals(paused.nodeId())));
            awaitMore(visitors);
            paused.pause(false);
            awaitMore(visitors);

            others.add(startNode());
            others.removeFirst().close();
            awaitMore(visitors);

            visitors.check();
        }
    }
}
