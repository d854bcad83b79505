package dev.casty.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.spring.lifecycle.TrainingRun;
import dev.casty.telemetry.SystemListener;
import jakarta.annotation.PreDestroy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The system starts and stops in step with the application context. */
class LifecycleTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withBean(Till.Bank.class, () -> (customer, cents) -> "paid");

    @EnableScheduling
    static class Scheduling {}

    @ParameterizedTest
    @CsvSource({
        "execution, false, false",
        "execution, true, false",
        "execution, true, true",
        "scheduling, false, false",
        "scheduling, true, false",
        "scheduling, true, true"
    })
    void aTaskThatRunsAtShutdownCanStillAsk(String kind, boolean awaitsTermination, boolean isVirtual) {
        contexts.withConfiguration(AutoConfigurations.of(
                        TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class))
                .withUserConfiguration(Scheduling.class)
                .withPropertyValues(
                        "spring.threads.virtual.enabled=" + isVirtual,
                        "spring.task." + kind + ".shutdown.await-termination=" + awaitsTermination,
                        "spring.task." + kind + ".shutdown.await-termination-period=1m")
                .run(context -> {
                    var system = context.getBean(ActorSystem.class);
                    var till = system.actor(TillRef.spec("ada"));
                    var started = new CountDownLatch(1);
                    var closing = new CompletableFuture<Void>();
                    context.addApplicationListener(event -> {
                        if (event instanceof ContextClosedEvent) {
                            closing.complete(null);
                        }
                    });
                    Executor executor = kind.equals("execution")
                            ? context.getBean("applicationTaskExecutor", Executor.class)
                            : task -> context.getBean(TaskScheduler.class).schedule(task, Instant.now());
                    var job = CompletableFuture.runAsync(
                            () -> {
                                started.countDown();
                                closing.join();
                                await().pollInterval(ofMillis(10))
                                        .during(ofMillis(100))
                                        .atMost(ofMinutes(1))
                                        .until(() ->
                                                till.ask(new Till.Charge(1)).equals("paid"));
                            },
                            executor);
                    assertThat(started.await(1, TimeUnit.MINUTES)).isTrue();

                    context.getSourceApplicationContext().close();

                    assertThat(job).succeedsWithin(ofMinutes(1));
                    assertThat(system.health().ready()).isFalse();
                });
    }

    @Test
    void theSystemSurvivesStopAndStartAndIsClosedWithTheContext() {
        contexts.run(context -> {
            var system = context.getBean(ActorSystem.class);

            context.stop();
            context.start();

            assertThat(system.actor(TillRef.spec("ada")).ask(new Till.Charge(1)))
                    .isEqualTo("paid");
            context.stop();
            context.getSourceApplicationContext().close();
            assertThat(system.health().ready()).isFalse();
        });
    }

    static class Farewell {
        final CompletableFuture<String> whenClosing = new CompletableFuture<>();
        final CompletableFuture<String> whenDestroyed = new CompletableFuture<>();
        private final TillRef till;

        Farewell(ActorSystem system) {
            till = system.actor(TillRef.spec("ada"));
        }

        @EventListener(ContextClosedEvent.class)
        void closing() {
            whenClosing.completeAsync(() -> till.ask(new Till.Charge(1)), Runnable::run);
        }

        @PreDestroy
        void destroy() {
            whenDestroyed.completeAsync(() -> till.ask(new Till.Charge(1)), Runnable::run);
        }
    }

    @Test
    void aBeanCanAskWhenTheContextStartsToCloseAndWhenItIsDestroyed() {
        contexts.withBean(Farewell.class).run(context -> {
            var farewell = context.getBean(Farewell.class);

            context.getSourceApplicationContext().close();

            assertThat(farewell.whenClosing).isCompletedWithValue("paid");
            assertThat(farewell.whenDestroyed).isCompletedWithValue("paid");
        });
    }

    @Test
    void theSystemCanBeClosedBeforeAnyBeanIsDestroyed() {
        contexts.withBean(Farewell.class)
                .withPropertyValues("casty.destroy-callers-first=false")
                .run(context -> {
                    var farewell = context.getBean(Farewell.class);

                    context.getSourceApplicationContext().close();

                    assertThat(farewell.whenDestroyed.exceptionNow())
                            .isInstanceOf(ActorStoppedException.class)
                            .hasMessageContaining("has stopped and did not handle");
                });
    }

    @Test
    void aListenerBeanHearsOfPeersThatTheNodeMeetsWhileItJoins() {
        var node = contexts.withPropertyValues(
                "casty.cluster.enabled=true", "casty.cluster.network=local", "casty.cluster.port=0");
        List<String> peers = new CopyOnWriteArrayList<>();
        var listener = new SystemListener() {
            @Override
            public void linkUp(String peer) {
                peers.add(peer);
            }
        };

        node.run(first -> {
            var address = first.getBean(ActorSystem.class).name();
            node.withPropertyValues("casty.cluster.seeds=" + address)
                    .withBean(SystemListener.class, () -> listener)
                    .run(second -> await().atMost(ofMinutes(1)).until(() -> peers.contains(address)));
        });
    }

    @Test
    void aTrainingRunUsesNeitherTheClusterNorTheJournal() {
        var configured = ClusterConfig.lan()
                .port(7001)
                .seeds("127.0.0.1:7001", "127.0.0.1:7002")
                .founders("127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003")
                .journal(FileJournal.at(Path.of("unused")))
                .provide(String.class, "dependency");

        var isolated = TrainingRun.isolate(configured);

        assertThat(isolated.seeds()).isEmpty();
        assertThat(isolated.founders()).isEmpty();
        assertThat(isolated.port()).isZero();
        assertThat(isolated.journal()).isInstanceOf(MemoryJournal.class);
        assertThat(isolated.provisions().bound(String.class)).contains("dependency");
    }

    @Test
    void theApplicationsOwnJournalBeanWaitsForDatabaseInitialization() {
        contexts.withUserConfiguration(OwnJournal.class)
                .run(context -> assertThat(context.getBeanFactory()
                                .getBeanDefinition("journal")
                                .getDependsOn())
                        .containsExactly("migrations"));
    }

    @Import(DatabaseInitializationDependencyConfigurer.class)
    static class OwnJournal {
        @Bean
        Journal journal() {
            return new MemoryJournal();
        }

        @Bean
        Migrations migrations() {
            return new Migrations();
        }
    }

    /** Stands for Flyway. It is registered as a detector in this module's test resources. */
    static final class Migrations implements DatabaseInitializerDetector {
        @Override
        public Set<String> detect(ConfigurableListableBeanFactory beans) {
            return Set.of(beans.getBeanNamesForType(Migrations.class, false, false));
        }
    }
}
