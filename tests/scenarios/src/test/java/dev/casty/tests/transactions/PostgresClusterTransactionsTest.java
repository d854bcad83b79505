package dev.casty.tests.transactions;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.util.function.Consumer;

@Slow
@Rotating
class PostgresClusterTransactionsTest extends TransactionContract {
    @Override
    void deploy(Consumer<Deployment> test) {
        Deployment.postgres(2, test);
    }
}
