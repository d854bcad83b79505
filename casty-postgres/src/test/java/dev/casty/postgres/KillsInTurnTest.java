package dev.casty.postgres;

import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Kills and pauses the processes and the database of a cluster under load. Each visitor of an actor receives its
 * position, so two owners would hand out the same position twice, and a lost change would drop a visitor.
 */
@Slow
@Rotating
class KillsInTurnTest {
    private static final int KILLS = Depth.of(2, 4, 200);
    /** A few seconds exceed every lease here. {@code -Dcasty.test.pause.seconds=60} simulates a suspended VM. */
    private static final Duration PAUSE = Duration.ofSeconds(Integer.getInteger("casty.test.pause.seconds", 3));

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int SHOWN = 20;

    private final Deque<NodeProcess> others = new ArrayDeque<>();
    private PostgresServer server;
    private ClusterSystem system;

    @BeforeEach
    void start() {
        TestDatabase.assumeInstalled();
        server = PostgresServer.start();
        system = ClusterSystem.start(NodeProcess.config(PostgresJournal.at(server.url())));
        others.add(startNode());
        others.add(startNode());
    }

    private NodeProcess startNode() {
        return NodeProcess.start(server.url(), "public");
    }

    @AfterEach
    void end() {
        others.forEach(NodeProcess::kill);
        if (system != null) {
            system.close();
        }
        if (server != null) {
            server.close();
        }
    }

    private static void awaitMore(Visitors visitors) {
        long before = visitors.passed();
        await().atMost(TIMEOUT).until(() -> visitors.passed() > before + 100);
    }

    /** Asynchronous, because a node starts more slowly than the database. Retries if the database is down. */
    private Future<NodeProcess> replace(ExecutorService starter) {
        return starter.submit(() -> {
            while (true) {
                try {
                    return startNode();
                } catch (IllegalStateException e) {
                    System.err.println("a node could not start, and another one will: " + e.getMessage());
                }
            }
        });
    }

    @Test
    void nothingIsLostAndNothingIsDoneTwiceWhenProcessesAndTheDatabaseAreKilledInTurn() throws Exception {
        try (var visitors = new Visitors(system, 8);
                var starter = Executors.newSingleThreadExecutor()) {
            int processes = 0;
            Future<NodeProcess> coming = CompletableFuture.completedFuture(null);
            for (int kill = 1; kill <= KILLS; kill++) {
                awaitMore(visitors);
                if (coming.isDone()) {
                    Optional.ofNullable(coming.get()).ifPresent(others::add);
                    others.removeFirst().kill();
                    coming = replace(starter);
                    processes++;
                } else {
                    server.kill();
                    server.startAgain();
                }
                if (kill % SHOWN == 0 || kill == KILLS) {
                    System.out.printf(
                            "%d kills, %d of processes: %d visitors passed, %d don't know%n",
                            kill, processes, visitors.passed(), visitors.failures());
                }
            }
            Optional.ofNullable(coming.get()).ifPresent(others::add);
            awaitMore(visitors);
            visitors.check();
        }
    }

    @Test
    void aNodeThatWasPausedDuringAFailoverWritesNothing() throws InterruptedException {
        try (var visitors = new Visitors(system, 8)) {
            awaitMore(visitors);
            var paused = others.getFirst();
            paused.pause(true);
            Thread.sleep(PAUSE);
            await().atMost(TIMEOUT)
                    .until(() -> system.members().stream()
                            .noneMatch(each -> each.nodeId().equals(paused.nodeId())));
            awaitMore(visitors);
            paused.pause(false);
            awaitMore(visitors);
            visitors.check();
            System.out.printf(
                    "paused for %s: %d visitors passed, %d don't know%n",
                    PAUSE, visitors.passed(), visitors.failures());
        }
    }
}
