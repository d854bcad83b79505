package dev.casty.spring.database;

import dev.casty.stream.ProjectionTransactions;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Runs a projection in the transactions of the application, on the connection that its repositories use. */
record SpringTransactions(PlatformTransactionManager manager, DataSource dataSource) implements ProjectionTransactions {
    /** Returns null if the application has no transaction manager or no data source. */
    static @Nullable ProjectionTransactions of(ApplicationContext context) {
        var manager = context.getBeanProvider(PlatformTransactionManager.class).getIfAvailable();
        var dataSource = context.getBeanProvider(DataSource.class).getIfAvailable();
        return manager == null || dataSource == null ? null : new SpringTransactions(manager, dataSource);
    }

    @Override
    public void run(Work work) throws Exception {
        var transaction = manager.getTransaction(
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
        try {
            var connection = DataSourceUtils.getConnection(dataSource);
            try {
                work.run(connection);
            } finally {
                DataSourceUtils.releaseConnection(connection, dataSource);
            }
        } catch (Exception | Error e) {
            try {
                manager.rollback(transaction);
            } catch (TransactionException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        manager.commit(transaction);
    }
}
