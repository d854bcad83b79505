package dev.casty.tests.replicas;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates a cluster under random faults while clients on all nodes add to and read a few tallies. After the faults
 * have ended, each node reads each tally once more.
 */
final class DisturbedCluster {
    private static final int NODES = 3;
    private static final int ACTORS = 4;
    private static final int ROUNDS = 40;
    private static final Duration PATIENT = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    private final ClusterSimulation cluster;
    private final ClusterScope scope;
    private final SplittableRandom random;
    private final History<Record, List<Long>> history = new History<>();
    private final Disturbances disturbances;
    /** The faults of the database, if there is one. */
    private final JournalDisturbances journal;

    private long numbers;

    private DisturbedCluster(ClusterSimulation cluster, ClusterScope scope, boolean hasDatabase) {
        this.cluster = cluster;
        this.scope = scope;
        random = new SplittableRandom(cluster.seed());
        disturbances = new Disturbances(cluster, random);
        journal = hasDatabase ? new JournalDisturbances(cluster) : JournalDisturbances.NONE;
    }

    /** Runs a seed and returns the clients' operations with their outcomes. */
    static List<Operation<Record, List<Long>>> run(long seed) {
        return run(seed, ClusterScope.replicas(3));
    }

    /** Like {@link #run(long)}, with tallies of the given scope. */
    static List<Operation<Record, List<Long>>> run(long seed, ClusterScope scope) {
        var operations = new ArrayList<Operation<Record, List<Long>>>();
        ClusterSimulation.run(
                seed, NODES, cluster -> operations.addAll(new DisturbedCluster(cluster, scope, false).play()));
        return operations;
    }

    /** Like {@link #run(long)}, with an external authority instead of founders. The authority suffers faults too. */
    static List<Operation<Record, List<Long>>> runWithAuthority(long seed) {
        var operations = new ArrayList<Operation<Record, List<Long>>>();
        ClusterSimulation.runWithAuthority(
                seed,
                NODES,
                cluster -> operations.addAll(new DisturbedCluster(cluster, ClusterScope.replicas(3), true).play()));
        return operations;
    }

    /** Like {@link #run(long)}, with a shared journal that suffers faults too. */
    static List<Operation<Record, List<Long>>> runWithSharedJournal(long seed) {
        var operations = new ArrayList<Operation<Record, List<Long>>>();
        ClusterSimulation.runWithSharedJournal(
                seed,
                NODES,
                cluster -> operations.addAll(new DisturbedCluster(cluster, ClusterScope.cluster(), true).play()));
        return operations;
    }

    private List<Operation<Record, List<Long>>> play() {
        cluster.loss(0.02);
        cluster.duplication(0.02);
        for (int round = 0; round < ROUNDS; round++) {
            disturbances.next();
            journal.next();
            for (int actor = 0; actor < ACTORS; actor++) {
                ask(actor, random.nextInt(4) == 0 ? new Tally.All() : new Tally.AddAndTell(numbers++));
            }
            cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
        }
        journal.end();
        disturbances.end();
        cluster.loss(0);
        cluster.advance(RECOVERY);
        for (int actor = 0; actor < ACTORS; actor++) {
            for (int node = 0; node < cluster.size(); node++) {
                readAtLast(node, actor);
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
        var ref = tally(disturbances.anyNode(), actor);
        history.askAsync(
                nameOf(actor),
                message,
                () -> message instanceof Tally.AddAndTell add
                        ? ref.askAsync(add, PATIENT)
                        : ref.askAsync(new Tally.All(), PATIENT));
    }

    private void readAtLast(int node, int actor) {
        var failures = new ArrayList<AskException>();
        var ref = tally(node, actor);
        for (int attempt = 0; attempt < 3; attempt++) {
            try {
                history.ask(nameOf(actor), new Tally.All(), () -> ref.ask(new Tally.All(), PATIENT));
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
