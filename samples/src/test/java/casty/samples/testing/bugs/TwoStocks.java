package casty.samples.testing.bugs;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Model;
import java.time.Duration;

/**
 * Customers buy on several nodes during a network partition. The bug is the scope: without replicas, each side has its
 * own stock.
 */
class TwoStocks {
    @CastyTest(seeds = 1000)
    void noTeapotIsSoldTwice(ClusterSimulation cluster) {
        var history = new History<Stock.Take, Integer>();
        var spec = StockRef.spec().scope(ClusterScope.cluster());
        for (int customer = 0; customer < 4; customer++) {
            if (cluster.chance().sometimes()) {
                cluster.isolate(cluster.chance().upTo(2));
                cluster.advance(Duration.ofMinutes(1));
            }
            StockRef stock = cluster.node(cluster.chance().upTo(2)).actor("stock", spec);
            history.askAsync("stock", new Stock.Take(), () -> stock.askAsync(new Stock.Take()));
            cluster.advance(Duration.ofSeconds(1));
        }

        Linearizability.check(
                        history.operations(),
                        Model.of(3, (left, take) -> left == 0 ? Model.step(0, -1) : Model.step(left - 1, left - 1)))
                .orThrow();
    }
}
