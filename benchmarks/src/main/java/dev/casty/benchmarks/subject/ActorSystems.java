package dev.casty.benchmarks.subject;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import dev.casty.postgres.PostgresJournal;

/** Starts the nodes of the Casty subjects. */
public final class ActorSystems {
    private static final long POLL_MILLIS = 20;

    private ActorSystems() {}

    /** Starts a node in this JVM. Blocks until its cluster is complete, so all nodes must start concurrently. */
    public static ActorSystem start(Deployment deployment, int node) throws InterruptedException {
        return switch (deployment.subject()) {
            case CASTY ->
                ActorSystem.builder()
                        .journal(PostgresJournal.at(deployment.url()))
                        .askTimeout(Deployment.TIMEOUT)
                        .build();
            case CASTY_CLUSTER ->
                join(ClusterConfig.lan().journal(PostgresJournal.at(deployment.url())), deployment, node);
            case CASTY_REPLICAS -> join(withReplicas(deployment, node), deployment, node);
            default ->
                throw new IllegalArgumentException("the subject must use Casty, but was " + deployment.subject());
        };
    }

    private static ClusterConfig.Builder withReplicas(Deployment deployment, int node) {
        var all = deployment.ports().stream()
                .map(port -> Deployment.HOST + ":" + port)
                .toArray(String[]::new);
        var journal = FileJournal.at(deployment.folder().resolve("node-" + node));
        return ClusterConfig.lan().seeds(all).founders(all).journal(journal);
    }

    private static ClusterSystem join(ClusterConfig.Builder config, Deployment deployment, int node)
            throws InterruptedException {
        var system = ClusterSystem.start(config.bindHost(Deployment.HOST)
                .port(deployment.ports().get(node))
                .askTimeout(Deployment.TIMEOUT)
                .joinTimeout(Deployment.TIMEOUT.multipliedBy(2))
                .lease(Deployment.MAX_PAUSE)
                .quorumTimeout(Deployment.MAX_PAUSE)
                .build());
        while (system.members().size() < deployment.ports().size()
                || !system.health().ready()) {
            Thread.sleep(POLL_MILLIS);
        }
        return system;
    }
}
