package dev.casty.tests.rules;

import static java.time.Duration.ofSeconds;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.util.function.Consumer;

/** The ways in which a durable actor can be stored. */
enum Storage {
    ONE_NODE,
    REPLICAS,
    SHARED_JOURNAL,
    /** {@code ClusterScope.cluster()} without a shared journal: the state is in the journal of the actor's node. */
    UNREPLICATED;

    void run(Consumer<Deployment> test) {
        switch (this) {
            case ONE_NODE -> Deployment.onOneNode((simulation, deployment) -> test.accept(deployment));
            case REPLICAS ->
                ClusterSimulation.run(1, 3, cluster -> test.accept(Deployment.of(cluster, ClusterScope.replicas(3))));
            case SHARED_JOURNAL ->
                ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
                    cluster.advance(
                            ofSeconds(10)); // until the shards are distributed, so that no actor moves during the test
                    test.accept(Deployment.of(cluster, ClusterScope.cluster()));
                });
            case UNREPLICATED ->
                ClusterSimulation.run(1, 2, cluster -> test.accept(Deployment.of(cluster, ClusterScope.cluster())));
        }
    }
}
