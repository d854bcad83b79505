package dev.casty.tests.faults.replicas;

import dev.casty.cluster.ClusterSystem;

/**
 * Waits until a node is ready, as a rolling restart does. This is a separate class so that {@link ReleasedProgram} can
 * replace it.
 */
final class Readiness {
    private static final long POLL_MILLIS = 50;

    private Readiness() {}

    static void await(ClusterSystem system) throws InterruptedException {
        while (!system.health().ready()) {
            Thread.sleep(POLL_MILLIS);
        }
    }
}
