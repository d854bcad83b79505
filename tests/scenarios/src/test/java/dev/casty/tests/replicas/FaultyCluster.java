package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Simulates a cluster under random faults while clients on all nodes add to and read a few tallies. After the faults
 * have ended, each node reads each tally once more.
 */
final class FaultyCluster {
    private static final int NODES = 3;
    private static final int ACTORS = 4;
    private static final int ROUNDS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    private final ClusterSimulation cluster;
    private final ClusterScope scope;
    private final SplittableRandom random;
    private final History<Record, List<Long>> history = new History<>();
    private final ClusterFaults faults;
    /** The faults of the database, if there is one. */
    private final JournalFaults journal;

    private long numbers;

    private FaultyCluster(ClusterSimulation cluster, Setup setup) {
        this.cluster = cluster;
        scope = switch (setup) {
            case REPLICAS, AUTHORITY -> ClusterScope.replicas(3);
            case PASSIVATION -> ClusterScope.replicas(3).passivateAfter(Duration.ofSeconds(1 + cluster.seed() % 4));
            case SHARED -> ClusterScope.cluster();
        };
        random = new SplittableRandom(cluster.seed());
        faults = new ClusterFaults(cluster, random);
        journal = setup == Setup.AUTHORITY || setup == Setup.SHARED ? new JournalFaults(cluster) : JournalFaults.NONE;
    }

    /** Where the tallies are stored, and how their owners are chosen. */
    enum Setup {
        REPLICAS,
        /** Replicas of actors that are passivated all the time. */
        PASSIVATION,
        /** Replicas with an external authority instead of founders. The authority suffers faults too. */
        AUTHORITY,
        /** A shared journal that suffers faults too. */
        SHARED
    }

    /** Runs a seed and returns the clients' operations with their outcomes. */
    static List<Operation<Record, List<Long>>> run(Setup setup, long seed) {
        var operations = new ArrayList<Operation<Record, List<Long>>>();
        Consumer<ClusterSimulation> test = cluster -> operations.addAll(new FaultyCluster(cluster, setup).play());
        switch (setup) {
            case REPLICAS, PASSIVATION -> ClusterSimulation.run(seed, NODES, test);
            case AUTHORITY -> ClusterSimulation.runWithAuthority(seed, NODES, test);
            case SHARED -> ClusterSimulation.runWithSharedJournal(seed, NODES, test);
        }
        return operations;
    }

    private List<Operation<Record, List<Long>>> play() {
        cluster.loss(0.02);
        cluster.duplication(0.02);
        for (int round = 0; round < ROUNDS; round++) {
            faults.next();
            journal.next();
            for (int actor = 0; actor < ACTORS; actor++) {
                ask(actor, random.nextInt(4) == 0 ? new Tally.All() : new Tally.AddAndTell(numbers++));
            }
            cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
        }
        journal.end();
        faults.end();
        cluster.loss(0);
        cluster.advance(RECOVERY);
        assertIdle(cluster);
        for (int actor = 0; actor < ACTORS; actor++) {
            for (int node = 0; node < cluster.size(); node++) {
                readWithRetries(node, actor);
            }
        }
        return history.operations();
    }

    private TallyRef tally(int node, int actor) {
        return cluster.node(node).actor(nameOf(actor), TallyRef.spec().scope(scope));
    }

    private static String nameOf(int actor) {
        return "tally-" + actor;
    }

    private void ask(int actor, Record message) {
        var ref = tally(faults.anyNode(), actor);
        history.askAsync(
                nameOf(actor),
                message,
                () -> message instanceof Tally.AddAndTell add
                        ? ref.askAsync(add, TIMEOUT)
                        : ref.askAsync(new Tally.All(), TIMEOUT));
    }

    private void readWithRetries(int node, int actor) {
        var failures = new ArrayList<AskException>();
        var ref = tally(node, actor);
        for (int attempt = 0; attempt < 3; attempt++) {
            try {
                history.ask(nameOf(actor), new Tally.All(), () -> ref.ask(new Tally.All(), TIMEOUT));
                return;
            } catch (AskException e) {
                failures.add(e);
                cluster.advance(Duration.ofSeconds(2));
            }
        }
        throw new AssertionError("seed " + cluster.seed() + ": node " + node + " gets no answer from " + nameOf(actor)
                + ": " + failures);
    }
}
