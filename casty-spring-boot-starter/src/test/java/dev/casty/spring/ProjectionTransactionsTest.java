package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Projection;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.spring.database.ProjectionLifecycle;
import dev.casty.testkit.postgres.PostgresServer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceConfiguration;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A projection in Spring's transactions, which begins with three waiting events. */
@Slow
class ProjectionTransactionsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static PostgresServer server;

    private final String schema = "test_" + SCHEMAS.incrementAndGet();
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcTemplate jdbc = new JdbcTemplate(pool);
    private final ActorSystem system;

    @Actor
    @Durable
    @Keyed("meter")
    @Prefix("Meter")
    @Emits(Meter.Tick.class)
    @EventLog
    static final class Meter {
        record Tick(int number) {}

        @On
        boolean tick(Tick tick, MeterContext ctx) {
            ctx.emit(tick);
            return true;
        }
    }

    interface Handler {
        void handle(int number, Connection connection) throws SQLException;
    }

    @Projection(value = "ticks", of = Meter.class)
    record Ticks(Handler handler) {
        @On
        void tick(Meter.Tick tick, Connection connection) throws SQLException {
            handler.handle(tick.number(), connection);
        }
    }

    @Entity(name = "Total")
    static class Total {
        @Id
        int id;

        int cents;
        boolean verified;
    }

    ProjectionTransactionsTest() {
        pool.setJdbcUrl(server.url());
        pool.setSchema(schema);
        pool.setMaximumPoolSize(1);
        jdbc.execute("CREATE SCHEMA " + schema + "; CREATE TABLE total (id int, cents int, verified boolean)");
        system = ActorSystem.builder()
                .journal(PostgresJournal.at(server.url()).schema(schema))
                .askTimeout(TIMEOUT)
                .build();
        List.of(1, 2, 3).forEach(each -> MeterRef.of(system).ask(new Meter.Tick(each)));
    }

    @BeforeAll
    static void start() {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        server = PostgresServer.start();
    }

    @AfterEach
    void close() {
        system.close();
        pool.close();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private void project(PlatformTransactionManager manager, Handler handler) {
        var context = new GenericApplicationContext();
        var beans = context.getBeanFactory();
        beans.registerSingleton("system", system);
        beans.registerSingleton("pool", pool);
        beans.registerSingleton("manager", manager);
        beans.registerSingleton("ticks", new Ticks(handler));
        context.refresh();
        new ProjectionLifecycle(context).afterSingletonsInstantiated();
        assertThat(system.projections().await("ticks", TIMEOUT)).isTrue();
    }

    @Test
    void eventsShareATransactionButNoPersistenceContext() {
        try (var factory = new PersistenceConfiguration("test")
                .managedClass(Total.class)
                .property("jakarta.persistence.nonJtaDataSource", pool)
                .createEntityManagerFactory()) {
            var manager = new JpaTransactionManager(factory);
            manager.setDataSource(pool);
            manager.setJpaDialect(new HibernateJpaDialect());
            var entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            var transactions = new CopyOnWriteArrayList<Long>();
            project(manager, (number, connection) -> {
                transactions.addAll(jdbc.queryForList("SELECT txid_current()", Long.class));
                switch (number) {
                    case 1 -> entities.persist(new Total());
                    case 2 ->
                        entities.createQuery("UPDATE Total SET cents = cents + 100")
                                .executeUpdate();
                    default -> entities.find(Total.class, 0).verified = true;
                }
            });
            assertThat(jdbc.queryForList("SELECT cents FROM total WHERE verified", Integer.class))
                    .containsExactly(100);
            assertThat(transactions).containsOnly(transactions.getFirst());
        }
    }

    @Test
    void theSynchronizationsOfAnEventRunBeforeTheNextEvent() {
        var steps = new CopyOnWriteArrayList<String>();
        project(new JdbcTransactionManager(pool), (number, connection) -> {
            steps.add("event " + number);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    steps.add("commit " + number);
                }
            });
        });
        assertThat(steps).containsExactly("event 1", "commit 1", "event 2", "commit 2", "event 3", "commit 3");
    }

    @Test
    void theConnectionHasANetworkTimeoutOnlyWhileTheProjectionUsesIt() throws SQLException {
        var timeouts = new CopyOnWriteArrayList<Integer>();
        project(new JdbcTransactionManager(pool), (number, connection) -> timeouts.add(connection.getNetworkTimeout()));
        assertThat(timeouts).hasSize(3).doesNotContain(0);
        try (var connection = pool.getConnection()) {
            assertThat(connection.getNetworkTimeout()).isZero();
        }
    }

    @Test
    void awaitIsRefusedWhenItsCallersHoldTheWholePool() {
        var manager = new JdbcTransactionManager(pool);
        project(manager, (number, connection) -> {});
        assertThatThrownBy(() -> new TransactionTemplate(manager).executeWithoutResult(status -> {
                    MeterRef.of(system).ask(new Meter.Tick(4));
                    system.projections().await("ticks", TIMEOUT);
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("hold all 1 connections");
        assertThat(system.projections().await("ticks", TIMEOUT)).isTrue();
    }
}
