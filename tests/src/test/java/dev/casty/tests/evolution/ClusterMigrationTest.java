package dev.casty.tests.evolution;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.Scope;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrations in a simulated cluster whose nodes run different releases. */
@Slow
class ClusterMigrationTest {
    private static final String SOURCE = """
        package shop;

        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.util.*;
        import java.util.function.*;

        @Actor
        %s
        public final class Account {
            record Pay(int euros) {}

            %s

            public static BiFunction<String, Integer, Long> client(ActorSystem node, Scope scope) {
                return (name, euros) -> node.actor(name, AccountRef.spec().scope(scope)).ask(new Pay(euros));
            }
        }
        """;
    private static final int NODES = 3;
    private static final int ACCOUNTS = 6;

    private static ClassLoader oldRelease;
    private static ClassLoader newRelease;

    enum Storage {
        REPLICAS(ClusterScope.replicas(NODES)),
        PASSIVATED_REPLICAS(ClusterScope.replicas(NODES).passivateAfter(ofSeconds(2))),
        SHARED_JOURNAL(ClusterScope.cluster());

        @SuppressWarnings("ImmutableEnumChecker") // scopes are immutable
        final ClusterScope scope;

        Storage(ClusterScope scope) {
            this.scope = scope;
        }
    }

    /** Both releases reply with the total in cents. A payment of 0 changes nothing. */
    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        oldRelease = release(folder, SOURCE.formatted("@Durable", """
            List<Integer> payments = new ArrayList<>();

            @On
            long pay(Pay order) {
                if (order.euros() > 0) payments.add(order.euros());
                return payments.stream().mapToLong(each -> each * 100).sum();
            }
            """));
        newRelease = release(folder, SOURCE.formatted("@Durable @StateVersion(2)", """
            record Payments(List<Integer> payments) {}

            List<Integer> payments = new ArrayList<>();

            @Migrate(from = 1)
            static Payments toCents(Payments old) {
                return new Payments(old.payments().stream().map(each -> each * 100).toList());
            }

            @On
            long pay(Pay order) {
                if (order.euros() > 0) payments.add(order.euros() * 100);
                return payments.stream().mapToLong(each -> each).sum();
            }
            """));
    }

    private static ClassLoader release(Path folder, String source) throws IOException {
        var classes = Files.createTempDirectory(folder, "release");
        Compiled.withCasty(classes, Map.of("shop/Account.java", source)).requireSuccess();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ClusterMigrationTest.class.getClassLoader());
    }

    @ParameterizedTest
    @EnumSource
    void aRollingUpgradeKeepsEveryAcknowledgedPayment(Storage storage) {
        run(storage, deployment -> {
            deployment.payAll();
            deployment.payAll();
            assertThat(deployment.totals()).containsOnly(200L);

            for (int node = 0; node < NODES; node++) {
                deployment.replace(node, newRelease);
                deployment.payAll();
            }

            assertThat(deployment.totals()).isEqualTo(deployment.acknowledged());
            deployment.restartAll(newRelease);
            assertThat(deployment.totals()).isEqualTo(deployment.acknowledged());
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED_JOURNAL"})
    void aRollbackRejectsMigratedStatesAndLosesNothing(Storage storage) {
        run(storage, deployment -> {
            deployment.payAll();
            deployment.restartAll(newRelease);
            assertThat(deployment.totals()).containsOnly(100L);

            deployment.restartAll(oldRelease);
            deployment.payAll();
            assertThat(deployment.refusals).isEqualTo(ACCOUNTS);

            deployment.restartAll(newRelease);
            assertThat(deployment.totals()).containsOnly(100L);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED_JOURNAL"})
    void anActorThatMovesToAnOldNodeIsUnavailableUntilThatNodeIsUpgraded(Storage storage) {
        run(storage, deployment -> {
            deployment.payAll();
            deployment.restartAll(newRelease);
            deployment.payAll();

            deployment.replace(0, oldRelease);
            deployment.replace(1, oldRelease);
            deployment.payAll();
            assertThat(deployment.refusals).isPositive();

            deployment.replace(0, newRelease);
            deployment.replace(1, newRelease);
            assertThat(deployment.totals()).isEqualTo(deployment.acknowledged());
        });
    }

    private static void run(Storage storage, Consumer<Deployment> test) {
        Consumer<ClusterSimulation> scenario = cluster -> {
            var deployment = new Deployment(cluster, storage.scope);
            deployment.restartAll(oldRelease);
            test.accept(deployment);
        };
        if (storage == Storage.SHARED_JOURNAL) {
            ClusterSimulation.runWithSharedJournal(1, NODES, scenario);
        } else {
            ClusterSimulation.run(1, NODES, scenario);
        }
    }

    private static final class Deployment {
        private final ClusterSimulation cluster;
        private final ClusterScope scope;
        private final ClassLoader[] releases = new ClassLoader[NODES];
        private final long[] paid = new long[ACCOUNTS];
        int refusals;

        Deployment(ClusterSimulation cluster, ClusterScope scope) {
            this.cluster = cluster;
            this.scope = scope;
        }

        void replace(int node, ClassLoader release) {
            cluster.leave(node);
            cluster.advance(ofSeconds(5));
            start(node, release);
            cluster.advance(ofMinutes(1));
        }

        void restartAll(ClassLoader release) {
            IntStream.range(0, NODES).forEach(cluster::kill);
            IntStream.range(0, NODES).forEach(node -> start(node, release));
            cluster.advance(ofSeconds(30));
        }

        /** A node finds its actor classes through the context class loader of the thread that starts it. */
        private void start(int node, ClassLoader release) {
            releases[node] = release;
            var thread = Thread.currentThread();
            var before = thread.getContextClassLoader();
            thread.setContextClassLoader(release);
            try {
                cluster.restart(node);
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        void payAll() {
            for (int account = 0; account < ACCOUNTS; account++) {
                try {
                    long total = pay(account, 1);
                    paid[account] += 100;
                    assertThat(total).isEqualTo(paid[account]);
                } catch (AskException e) {
                    assertThat(Evolution.messages(e)).contains("has version 2, but this class has version 1");
                    refusals++;
                }
            }
        }

        List<Long> acknowledged() {
            return IntStream.range(0, ACCOUNTS).mapToObj(each -> paid[each]).toList();
        }

        List<Long> totals() {
            return IntStream.range(0, ACCOUNTS).mapToObj(each -> pay(each, 0)).toList();
        }

        @SuppressWarnings("unchecked")
        private long pay(int account, int euros) {
            int node = account % NODES;
            try {
                var client = (BiFunction<String, Integer, Long>) releases[node]
                        .loadClass("shop.Account")
                        .getMethod("client", ActorSystem.class, Scope.class)
                        .invoke(null, cluster.node(node), scope);
                return client.apply("account-" + account, euros);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }
    }
}
