package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests deliveries between nodes while nodes crash. */
class ClusterDeliveriesTest {
    private static final int NODES = 4;
    private static final int BUYERS = 3;
    private static final int ORDERS = 12;
    private static final long SEEDS = Depth.of(2, 8, 400);
    private static final ClusterScope SCOPE = ClusterScope.replicas(3);
    private static final Duration ASK_TIMEOUT = Duration.ofMinutes(1);

    private static BankRef bank(ClusterSimulation cluster) {
        return cluster.node(0).actor("bank", BankRef.spec().scope(SCOPE));
    }

    private static BuyerRef buyer(ClusterSimulation cluster, int number) {
        return cluster.node(0)
                .actor("buyer-" + number, BuyerRef.spec(bank(cluster)).scope(SCOPE));
    }

    private static void order(ClusterSimulation cluster, SplittableRandom random, boolean withDeaths) {
        for (int order = 0; order < ORDERS; order++) {
            try {
                buyer(cluster, random.nextInt(BUYERS)).ask(new Buyer.Order(1 + random.nextInt(9)), ASK_TIMEOUT);
            } catch (AskException unknown) {
                // The order may or may not have been handled.
            }
            if (withDeaths && order % 6 == 3) {
                int node = 1 + random.nextInt(NODES - 1);
                cluster.kill(node);
                cluster.advance(Duration.ofSeconds(20));
                cluster.restart(node);
                cluster.advance(Duration.ofSeconds(20));
            }
        }
    }

    private static void check(ClusterSimulation cluster) {
        for (int number = 0; number < BUYERS; number++) {
            buyer(cluster, number).ask(new Buyer.Look(), ASK_TIMEOUT); // reactivates the buyer
        }
        cluster.advance(Duration.ofMinutes(2));
        int sum = 0;
        for (int number = 0; number < BUYERS; number++) {
            var books = buyer(cluster, number).ask(new Buyer.Look(), ASK_TIMEOUT);
            assertThat(books).isEqualTo(new Buyer.Books(books.ordered(), books.ordered(), books.payments(), 0));
            sum += books.ordered();
        }
        assertThat(bank(cluster).ask(new Bank.Look(), ASK_TIMEOUT)).isEqualTo(sum);
    }

    @Test
    void eachDeliveryTakesEffectOnceWhileNodesDie() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new SplittableRandom(seed);
            boolean withDeaths = seed % 4 != 0;
            ClusterSimulation.run(seed, NODES, cluster -> {
                order(cluster, random, withDeaths);
                check(cluster);
            });
        });
    }
}
