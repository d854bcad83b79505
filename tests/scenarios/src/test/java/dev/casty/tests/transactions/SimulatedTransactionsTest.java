package dev.casty.tests.transactions;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.function.Consumer;

class SimulatedTransactionsTest extends TransactionContract {
    @Override
    void deploy(Consumer<Deployment> test) {
        Seeds.forEach(Depth.of(2, 5, 100), seed -> Deployment.simulated(seed, test));
    }
}
