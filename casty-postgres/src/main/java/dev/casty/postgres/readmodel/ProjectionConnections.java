package dev.casty.postgres.readmodel;

import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.IdleConnections;
import java.sql.Connection;

/**
 * Creates the transactions of the projections that bring none of their own. Each projection keeps its own idle connections,
 * unless the journal's connections are bounded: projections that take turns would then have to reconnect each time.
 * Thread-safe.
 */
final class ProjectionConnections implements AutoCloseable {
    private final Connector source;
    private final ConnectionBudget budget;
    private final IdleConnections<Connection> shared = OwnTransactions.idleConnections();

    ProjectionConnections(Connector source, ConnectionBudget budget) {
        this.source = source;
        this.budget = budget;
    }

    OwnTransactions open() {
        if (budget.isBounded()) {
            return new OwnTransactions(source, budget.projections(), shared, shared::clear);
        }
        var own = OwnTransactions.idleConnections();
        return new OwnTransactions(source, budget.projections(), own, own::close);
    }

    @Override
    public void close() {
        shared.close();
    }
}
