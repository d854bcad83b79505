package casty.samples.testing;

import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import java.nio.file.Path;
import java.util.List;

/** The guide's outline of a deployment test. It needs the jar of an earlier release, which this sample doesn't have. */
final class Deployments {
    private Deployments() {}

    static void canaryAndRollback(ClusterSimulation cluster, Runnable useAndCheck) {
        // region rollout
        try (var previous = Release.of(List.of(Path.of("target/previous/shop-1.4.jar")))) {
            List.of(0, 1, 2).forEach(node -> cluster.deploy(node, previous));
            cluster.deploy(0, Release.current()); // a canary
            useAndCheck.run();
            cluster.deploy(0, previous); // the rollback
            cluster.deploy(1, Release.current());
            useAndCheck.run();
        }
        // endregion rollout
    }
}
