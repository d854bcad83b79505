package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.cluster.membership.SwimMessage.Ping;

/** Kills a node and measures how long the others take to detect it. Times are in seconds, which equal periods. */
final class DetectionTimes {
    private final SimulatedCluster cluster;
    private final Peer victim;
    private final long killed;
    private long asked;
    private long suspected;
    private long failed;
    private long last;
    private int told;

    private DetectionTimes(SimulatedCluster cluster, int number) {
        this.cluster = cluster;
        victim = cluster.node(number).peer();
        cluster.onSend((node, message) -> sent(message));
        cluster.onChange((node, change) -> changed(change));
        cluster.kill(number);
        killed = cluster.agenda().now();
    }

    /** Kills a node and runs until all others have declared it dead. */
    static DetectionTimes of(SimulatedCluster cluster, int number) {
        var downfall = new DetectionTimes(cluster, number);
        int nodes = cluster.nodes().size();
        for (int quarters = 0; downfall.told < nodes; quarters++) {
            if (quarters > 1_000) {
                throw new AssertionError(downfall.told + " of " + nodes + " nodes know");
            }
            cluster.run(0.25);
        }
        cluster.onSend((node, message) -> {});
        cluster.onChange((node, change) -> {});
        return downfall;
    }

    private void sent(SwimMessage message) {
        long now = cluster.agenda().now();
        if (asked == 0 && message instanceof Ping ping && ping.to().equals(victim)) {
            asked = now;
        }
        if (suspected == 0
                && message.rumors().stream()
                        .anyMatch(each -> each.peer().equals(victim) && each.status() != MemberStatus.ALIVE)) {
            suspected = now;
        }
    }

    private void changed(MembershipChange change) {
        if (change.kind() == Kind.FAILED && change.peer().equals(victim)) {
            last = cluster.agenda().now();
            failed = failed == 0 ? last : failed;
            told++;
        }
    }

    private double seconds(long from, long to) {
        return (to - from) / (double) SECOND;
    }

    /** Returns the period after the kill in which it was first pinged. SWIM predicts a mean of 1.58. */
    double periodOfFirstPing() {
        return Math.ceil(seconds(killed, asked));
    }

    double untilSuspected() {
        return seconds(killed, suspected);
    }

    double untilFailed() {
        return seconds(killed, failed);
    }

    /** Returns the time between the first and the last node declaring it dead. */
    double untilAllKnow() {
        return seconds(failed, last);
    }
}
