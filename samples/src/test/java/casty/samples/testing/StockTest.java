package casty.samples.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Model;
import java.time.Duration;

class StockTest {
    // region partition
    @CastyTest(nodes = 3)
    void theMajorityKeepsSelling(ClusterSimulation cluster) {
        var spec = StockRef.spec().scope(ClusterScope.replicas(3));
        assertThat(cluster.node(0).actor("stock", spec).ask(new Stock.Take())).isEqualTo(2);

        cluster.isolate(0);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.node(1).actor("stock", spec).ask(new Stock.Take())).isEqualTo(1);
        assertThatThrownBy(() -> cluster.node(0).actor("stock", spec).ask(new Stock.Take()))
                .isInstanceOf(AskException.class);
    }
    // endregion partition

    // region model
    @CastyTest(seeds = 20)
    void noTeapotIsSoldTwice(ClusterSimulation cluster) {
        var chance = cluster.chance();
        var spec = StockRef.spec().scope(ClusterScope.replicas(3));
        var history = new History<Stock.Take, Integer>();
        for (int customer = 0; customer < 5; customer++) {
            if (chance.sometimes()) {
                cluster.isolate(chance.upTo(2));
            } else {
                cluster.heal();
            }
            StockRef stock = cluster.node(chance.upTo(2)).actor("stock", spec);
            history.askAsync("stock", new Stock.Take(), () -> stock.askAsync(new Stock.Take()));
            cluster.advance(Duration.ofSeconds(10));
        }

        Model<Integer, Stock.Take, Integer> model =
                Model.of(3, (left, take) -> left == 0 ? Model.step(0, -1) : Model.step(left - 1, left - 1));
        Linearizability.check(history.operations(), model).orThrow();
    }
    // endregion model
}
