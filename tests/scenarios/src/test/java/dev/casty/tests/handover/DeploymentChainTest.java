package dev.casty.tests.handover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys a bank again and again under a mixed load, with kills, pauses and cancellations. The seed determines the plans
 * and the customers, but not their interleaving. Latency is printed, and not asserted.
 *
 * <p>With {@code -Dcasty.released}, a third of the deployments go from or back to the previous release.
 * {@code -Dcasty.deployments=REGEX} runs only the deployments of this version whose description has a match.
 */
@Rotating
@Slow
class DeploymentChainTest {
    private static final int DEPLOYMENTS = Depth.of(1, 2, 30);

    private final List<Deployment> deployments = new ArrayList<>();

    @Test
    void noReadIsStaleAndEveryPaymentArrivesOnce(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        TestSchema.assumeInstalled();
        Seeds.once(seed -> {
            System.out.println("After a failure, the logs stay in " + folder);
            try (var platform = new Platform(folder)) {
                run(platform, new Random(seed));
            } finally {
                deployments.forEach(each -> print(each.findings()));
            }
            assertThat(deployments)
                    .flatMap(each -> each.findings().violations())
                    .as("violations; see the logs in %s", folder)
                    .isEmpty();
        });
    }

    private void run(Platform platform, Random random) throws Exception {
        var plans = plans(random);
        var instance = platform.start(plans.getFirst().versions() == Plan.Versions.FROM_RELEASE);
        for (var plan : plans) {
            deployments.add(new Deployment(plan, platform, random.nextLong()));
            instance = deployments.getLast().run(instance);
        }
        for (var each : deployments) {
            each.audit(instance, Findings.Kind.STRANDED);
        }

        instance.stop();
        instance = platform.start(false);
        for (var each : deployments) {
            each.awaitPayments(Findings.Kind.LOST);
            each.repeatRequests(instance);
        }
        for (var each : deployments) {
            each.audit(instance, Findings.Kind.LOST);
        }
        instance.stop();
    }

    private static List<Plan> plans(Random random) {
        var plans = Plan.chain(
                DEPLOYMENTS, !System.getProperty("casty.released", "").isEmpty(), random);
        var pattern = System.getProperty("casty.deployments");
        return pattern == null
                ? plans
                : plans.stream()
                        .filter(each -> each.versions() == Plan.Versions.CURRENT
                                && each.toString().matches(".*(" + pattern + ").*"))
                        .toList();
    }

    private static void print(Findings findings) {
        findings.violations().forEach(each -> System.out.println("violation in " + each));
    }
}
