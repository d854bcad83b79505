package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The outbox in JDBC transactions. The application in {@code src/it/bank} uses it with JPA and Flyway. */
@Slow
class TransactionalOutboxTest {
    private static PostgresServer server;

    @Actor
    @Durable
    @Keyed("purse")
    @Prefix("Purse")
    static final class Purse {
        record Add(int cents) {}

        record Coins() {}

        List<Integer> coins = new ArrayList<>();

        @On
        void add(Add order) {
            coins.add(order.cents());
        }

        @On
        List<Integer> coins(Coins query) {
            return List.copyOf(coins);
        }
    }

    private final DataSource database = new DriverManagerDataSource(server.url());
    private final TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(database));
    private final ApplicationContextRunner contexts = runnerWith(database);

    private static ApplicationContextRunner runnerWith(DataSource database) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        CastyAutoConfiguration.class, PostgresAutoConfiguration.class, OutboxAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withPropertyValues(
                        "casty.postgres.enabled=true", "casty.postgres.outbox=true", "casty.ask-timeout=1m");
    }

    @BeforeAll
    static void start() {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private static void add(ConfigurableApplicationContext context, int cents) {
        var purse = PurseRef.of(context.getBean(ActorSystem.class));
        context.getBean(TransactionalOutbox.class).deliverTo(purse).send(new Purse.Add(cents));
    }

    @Test
    void anOperationIsSentThroughTheOutboxAndAnAskShowsHow() {
        contexts.withBean(Till.Bank.class, () -> (customer, cents) -> "paid").run(context -> {
            var wallet = WalletRef.of(context.getBean(ActorSystem.class), "ada");
            transactions.executeWithoutResult(transaction -> {
                var delivered = context.getBean(TransactionalOutbox.class).deliverTo(wallet);

                assertThatThrownBy(() -> delivered.deposit(7))
                        .hasMessageEndingWith("write deliverTo(...).send().deposit(...)");
                delivered.send().deposit(5);
            });

            await().atMost(Duration.ofMinutes(1)).until(() -> wallet.balance() == 5);
        });
    }

    @Test
    void aMessageSharesTheOutcomeOfItsOwnTransaction() {
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        contexts.run(context -> {
            transactions.executeWithoutResult(outer -> {
                add(context, 1);
                transactions.executeWithoutResult(inner -> add(context, 2));
                outer.setRollbackOnly();
            });
            transactions.executeWithoutResult(status -> add(context, 3));

            var purse = PurseRef.of(context.getBean(ActorSystem.class));
            var meters = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(meters);
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(purse.ask(new Purse.Coins())).containsExactly(2, 3);
                assertThat(meters.get("casty.outbox.pending").gauge().value()).isZero();
            });
        });
    }

    @Test
    void theGaugesAreNotZeroWhileTheTableCannotBeCounted() {
        contexts.withPropertyValues("casty.postgres.schema=uncounted").run(context -> {
            var meters = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(meters);

            new JdbcTemplate(database).execute("DROP TABLE uncounted.casty_outbox");

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(
                                    meters.get("casty.outbox.pending").gauge().value())
                            .isNaN());
            assertThat(meters.get("casty.outbox.unreadable").gauge().value()).isNaN();
            assertThat(meters.get("casty.outbox.oldest").gauge().value()).isPositive();
        });
    }

    @Test
    void enqueuingNeedsAWritableTransactionOnTheApplicationsDataSource() {
        var foreign = new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource(server.url())));
        var afterCompletion = new AtomicReference<Throwable>();
        contexts.run(context -> {
            assertThatThrownBy(() -> add(context, 1)).hasMessageContaining("no transaction is active");
            assertThatThrownBy(() -> foreign.executeWithoutResult(status -> add(context, 1)))
                    .hasMessageContaining("no JDBC connection from the primary DataSource");
            transactions.executeWithoutResult(status ->
                    afterCompletion(() -> afterCompletion.set(catchThrowable(() -> add(context, 1)))));
            assertThat(afterCompletion.get()).hasMessageContaining("no transaction is active");
            transactions.setReadOnly(true);
            assertThatThrownBy(() -> transactions.executeWithoutResult(status -> add(context, 1)))
                    .hasMessageContaining("read-only");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @ExtendWith(OutputCaptureExtension.class)
    void aMessageFromACallbackIsDeliveredOrRefusedWhateverThePoolsAutoCommit(boolean autoCommit, CapturedOutput log) {
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(server.url());
            pool.setAutoCommit(autoCommit);
            var pooled = new TransactionTemplate(new JdbcTransactionManager(pool));
            runnerWith(pool)
                    .withPropertyValues("casty.postgres.schema=callbacks_" + autoCommit)
                    .run(context -> {
                        var outbox = context.getBean(TransactionalOutbox.class);
                        var purse = PurseRef.of(context.getBean(ActorSystem.class));
                        var refusal = new AtomicReference<Throwable>();

                        pooled.executeWithoutResult(status -> afterCommit(() -> add(context, 1)));
                        pooled.executeWithoutResult(status -> {
                            add(context, 2);
                            afterCommit(() -> pooled.executeWithoutResult(joined -> add(context, 3)));
                        });
                        pooled.executeWithoutResult(status -> afterCommit(() -> pooled.executeWithoutResult(joined -> {
                            add(context, -1);
                            joined.setRollbackOnly();
                        })));
                        pooled.executeWithoutResult(status -> {
                            var ref = outbox.deliverTo(purse);
                            afterCompletion(() -> ref.send(new Purse.Add(4)));
                        });
                        pooled.executeWithoutResult(status -> {
                            var ref = outbox.deliverTo(purse);
                            afterCompletion(() -> refusal.set(catchThrowable(() -> ref.send(new Purse.Add(-2)))));
                            status.setRollbackOnly();
                        });
                        var escaped = pooled.execute(status -> outbox.deliverTo(purse));
                        assertThatThrownBy(() -> pooled.executeWithoutResult(status -> escaped.send(new Purse.Add(-3))))
                                .hasMessageContaining("the transaction of its ref has ended");
                        pooled.executeWithoutResult(status -> add(context, 5));

                        assertThat(refusal.get()).isInstanceOf(IllegalTransactionStateException.class);
                        assertThat(log.getOut())
                                .containsOnlyOnce("was sent after its transaction's commit")
                                .contains("commit have been discarded");
                        await().atMost(Duration.ofMinutes(1))
                                .untilAsserted(() ->
                                        assertThat(purse.ask(new Purse.Coins())).containsExactly(1, 2, 3, 4, 5));
                    });
        }
    }

    private static void afterCommit(Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                callback.run();
            }
        });
    }

    private static void afterCompletion(Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int outcome) {
                callback.run();
            }
        });
    }

    @Test
    void anOutboxThatCannotWorkFailsTheStartup() {
        contexts.withPropertyValues("casty.postgres.enabled=false")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("needs the PostgreSQL journal"));
        contexts.withClassLoader(new FilteredClassLoader(ConnectionHolder.class))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("spring-jdbc"));
    }
}
