package dev.casty.benchmarks.scaling;

import dev.casty.AskException;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.scaling.ScalingNode.Command;
import dev.casty.cluster.ClusterSystem;
import java.util.concurrent.ExecutionException;

/**
 * Moves actors between two processes that share a PostgreSQL journal:
 *
 * <ol>
 *   <li>A node with all actors in memory leaves, while callers on the other node keep changing them.
 *   <li>The remaining node activates all actors, and checks that no acknowledged change was lost or repeated.
 *   <li>A new node joins and takes half of the shards, again under load.
 *   <li>That node activates its actors and is killed. The failover ends when actors of all shards have answered.
 * </ol>
 */
public final class Scaling {
    /** The heap option that each of the two JVMs needs for a million actors. */
    public static final String HEAP = "-Xmx6g";

    public static final String BYTES_PER_ACTOR = "bytes-per-actor";
    public static final String LEAVE = "leave-seconds";
    public static final String ACTIVATE = "activate-seconds";
    public static final String JOIN = "join-seconds";
    public static final String FAILOVER = "failover-seconds";
    /** Counted during the leave and the join. */
    public static final String FAILED_ASKS = "failed-asks";

    public static final String LONGEST_ASK = "longest-ask-seconds";

    private static final double NANOS = 1e9;
    private static final long WARM_UP_MILLIS = 2_000;
    private static final long POLL_MILLIS = 20;
    /** A join is complete when no shard has moved for this long. */
    private static final long QUIET_NANOS = 3_000_000_000L;
    /** Enough actors to cover all shards. */
    private static final int FAILOVER_SAMPLE = 3_000;

    private Scaling() {}

    /** Takes the JDBC URL of an empty database, and the number of actors: a multiple of 1,000, at least 3,000. */
    public static void main(String[] args) {
        try {
            measure(args[0], Integer.parseInt(args[1]));
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void measure(String url, int actors) throws Exception {
        ClusterSystem system;
        Probes.Totals leave;
        try (var first = new ScalingNode(url, actors)) {
            first.run(Command.TAKE_SHARDS);
            new Reading(BYTES_PER_ACTOR, (double) first.run(Command.POPULATE)).print();
            system = ScalingNode.start(url);
            leave = leave(system, first, actors);
        }
        long start = System.nanoTime();
        activateAndVerify(system, actors, leave.acknowledged(), leave.failed());
        printSeconds(ACTIVATE, System.nanoTime() - start);
        try (var second = new ScalingNode(url, actors)) {
            var join = join(system, second, actors);
            long failed = leave.failed() + join.failed();
            new Reading(FAILED_ASKS, (double) failed).print();
            printSeconds(LONGEST_ASK, Math.max(leave.longestNanos(), join.longestNanos()));
            activateAndVerify(system, actors, leave.acknowledged() + join.acknowledged(), failed);
            failOver(system, second);
        }
    }

    private static Probes.Totals leave(ClusterSystem system, ScalingNode leaving, int actors) throws Exception {
        var probes = new Probes(system, actors);
        Thread.sleep(WARM_UP_MILLIS);
        system.startBackgroundWork();
        while (ownedShards(system) == 0) {
            Thread.sleep(POLL_MILLIS);
        }
        long start = System.nanoTime();
        leaving.run(Command.LEAVE);
        printSeconds(LEAVE, System.nanoTime() - start);
        return probes.stop();
    }

    private static Probes.Totals join(ClusterSystem system, ScalingNode joining, int actors) throws Exception {
        var probes = new Probes(system, actors);
        int before = ownedShards(system);
        long start = System.nanoTime();
        long lastMove = start;
        joining.run(Command.TAKE_SHARDS);
        int owned = before;
        while (owned == before || System.nanoTime() - lastMove < QUIET_NANOS) {
            Thread.sleep(POLL_MILLIS);
            if (ownedShards(system) != owned) {
                owned = ownedShards(system);
                lastMove = System.nanoTime();
            }
        }
        printSeconds(JOIN, lastMove - start);
        return probes.stop();
    }

    private static void failOver(ClusterSystem system, ScalingNode victim) throws Exception {
        long expected = ScalingNode.addToAll(system, 0, FAILOVER_SAMPLE, 0);
        long start = System.nanoTime();
        victim.kill();
        while (true) {
            try {
                verify(ScalingNode.addToAll(system, 0, FAILOVER_SAMPLE, 0), expected, 0);
                printSeconds(FAILOVER, System.nanoTime() - start);
                return;
            } catch (ExecutionException e) {
                // Asks that were sent to the dead node fail, and a caller would retry them.
                if (!(e.getCause() instanceof AskException)) {
                    throw e;
                }
            }
        }
    }

    private static void activateAndVerify(ClusterSystem system, int actors, long changes, long uncertain)
            throws Exception {
        verify(ScalingNode.addToAll(system, 0, actors, 0), actors + changes, uncertain);
    }

    private static void verify(long total, long acknowledged, long uncertain) {
        if (total < acknowledged || total > acknowledged + uncertain) {
            throw new IllegalStateException(acknowledged + " changes were acknowledged, but the actors have " + total);
        }
    }

    private static int ownedShards(ClusterSystem system) {
        return (int) system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.shards.owned"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static void printSeconds(String name, long nanos) {
        new Reading(name, nanos / NANOS).print();
    }
}
