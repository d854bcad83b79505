package dev.casty.tests.transactions;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.util.function.Consumer;

@Slow
class SimulatedClusterTransactionsTest extends TransactionContract {
    @Override
    void deploy(Consumer<Deployment> test) {
        Seeds.forEach(Depth.of(1, 2, 50), seed -> Deployment.simulatedCluster(seed, test));
    }
}
