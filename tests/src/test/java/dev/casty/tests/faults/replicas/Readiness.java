package dev.casty.tests.faults.replicas;

import dev.casty.cluster.ClusterSystem;

/** Waits for a node, as whoever restarts nodes in turn does before the next one. A class of its own, because {@link ReleasedProgram} has to do without it. */
final class Readiness {
    private static final long POLL_MILLIS = 50;

    private Readiness() {}

    static void await(ClusterSystem system) throws InterruptedException {
        while (!system.health().ready()) {
            Thread.sleep(POLL_MILLIS);
        }
    }
}
