package dev.casty.spring.database;

import com.zaxxer.hikari.HikariDataSource;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Runs a projection in the transactions of the application, on the connection that its repositories use. */
record SpringTransactions(PlatformTransactionManager manager, DataSource dataSource) implements ProjectionTransactions {
    /** Long enough for a rebuild to empty a large table, and yet an end to a connection that has gone silent. */
    private static final int NETWORK_TIMEOUT_MILLIS = 600_000;

    private static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    private static final boolean HAS_ENVERS = HAS_JPA && isPresent("org.hibernate.envers.Audited");
    private static final boolean HAS_HIKARI = isPresent("com.zaxxer.hikari.HikariDataSource");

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
                limitSilence(connection);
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

    /** The timeout must cover the commit, and must not outlast the transaction. */
    private static void limitSilence(Connection connection) throws SQLException {
        if (TransactionSynchronizationManager.isSynchronizationActive() && connection.getNetworkTimeout() == 0) {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            TransactionSynchronizationManager.registerSynchronization(new TimeoutReset(connection));
        }
    }

    /**
     * A synchronization or an unknown resource waits for the commit, as a MyBatis session, a transactional event listener and
     * a transaction-aware cache do. A persistence context needs no commit to be written and emptied, unless
     * Hibernate Envers is present, which writes one revision at the commit.
     */
    @Override
    public boolean endEvent() {
        var resources = TransactionSynchronizationManager.getResourceMap().values();
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                || !TransactionSynchronizationManager.getSynchronizations().stream()
                        .allMatch(TimeoutReset.class::isInstance)
                || !resources.stream().allMatch(SpringTransactions::isConnectionOrPersistenceContext)
                || (HAS_ENVERS && resources.stream().anyMatch(Jpa::isPersistenceContext))) {
            return false;
        }
        if (HAS_JPA) {
            List.copyOf(resources).forEach(Jpa::flushAndClear);
        }
        return true;
    }

    private static boolean isConnectionOrPersistenceContext(Object resource) {
        return resource instanceof ConnectionHolder || (HAS_JPA && Jpa.isPersistenceContext(resource));
    }

    /** With Open Session in View, a persistence context keeps its connection until the request ends. */
    @Override
    public boolean holdsConnection() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(SpringTransactions::isConnectionOrPersistenceContext);
    }

    @Override
    public int poolSize() {
        return HAS_HIKARI ? Hikari.poolSize(dataSource) : Integer.MAX_VALUE;
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, SpringTransactions.class.getClassLoader());
    }

    private record TimeoutReset(Connection connection) implements TransactionSynchronization {
        @Override
        public void afterCompletion(int status) {
            try {
                connection.setNetworkTimeout(Runnable::run, 0);
            } catch (SQLException closed) {
                // It is broken, or has already returned to its pool.
            }
        }
    }

    /** Loaded only if JPA is present. */
    private static final class Jpa {
        static boolean isPersistenceContext(Object resource) {
            return resource instanceof EntityManagerHolder;
        }

        static void flushAndClear(Object resource) {
            if (resource instanceof EntityManagerHolder holder) {
                holder.getEntityManager().flush();
                holder.getEntityManager().clear();
            }
        }
    }

    /** Loaded only if HikariCP is present. */
    private static final class Hikari {
        static int poolSize(DataSource source) {
            try {
                return source.isWrapperFor(HikariDataSource.class)
                        ? source.unwrap(HikariDataSource.class).getMaximumPoolSize()
                        : Integer.MAX_VALUE;
            } catch (SQLException unknown) {
                return Integer.MAX_VALUE;
            }
        }
    }
}
