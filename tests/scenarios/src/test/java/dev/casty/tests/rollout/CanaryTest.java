package dev.casty.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.RequestConflictException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.MigrationResult;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class CanaryTest {
    private static final int NODES = 3;
    private static final int WALLETS = 12;

    private static Application euros;
    private static Application canary;
    private static Application cents;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        euros = WalletReleases.euros(folder);
        canary = WalletReleases.cents(folder, false);
        cents = WalletReleases.cents(folder, true);
    }

    /** Tracks the release of each node, and what each wallet must contain. */
    private static final class Deployment {
        private final ClusterSimulation sim;
        private final Application[] releases = {euros, euros, euros};
        private long expected;

        Deployment(ClusterSimulation sim) {
            this.sim = sim;
        }

        void deploy(Application release, int... nodes) {
            for (int node : nodes) {
                releases[node] = release;
                release.as(() -> {
                    sim.deploy(node, Release.current());
                    return node;
                });
                sim.advance(Duration.ofSeconds(20));
            }
        }

        String run(int node, String command) {
            return releases[node].run(sim.node(node), command);
        }

        void depositAndCheck() {
            expected += 200;
            for (int wallet = 0; wallet < WALLETS; wallet++) {
                run(sim.chance().upTo(NODES - 1), "add " + wallet + " 200");
                assertThat(run(sim.chance().upTo(NODES - 1), "get " + wallet)).isEqualTo(String.valueOf(expected));
            }
        }

        MigrationResult check() {
            return sim.await(sim.node(0).inspector().operations().checkMigration("Wallet", _ -> {}));
        }
    }

    private static void inCluster(Application first, boolean isShared, long seed, Consumer<Deployment> test) {
        first.as(() -> {
            if (isShared) {
                ClusterSimulation.runWithSharedJournal(seed, NODES, sim -> test.accept(new Deployment(sim)));
            } else {
                ClusterSimulation.run(seed, NODES, sim -> test.accept(new Deployment(sim)));
            }
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCanaryCanBeRolledBackUntilItsMigrationIsFinal(boolean isShared) {
        Seeds.forEach(
                Depth.of(1, 2, 200),
                seed -> inCluster(euros, isShared, seed, cluster -> {
                    cluster.depositAndCheck();
                    cluster.deploy(canary, 0);
                    cluster.depositAndCheck();
                    cluster.deploy(euros, 0);
                    cluster.depositAndCheck();
                    cluster.deploy(canary, 0, 1, 2);
                    cluster.depositAndCheck();
                    assertThat(cluster.check().versions()).isEqualTo(Map.of(1, (long) WALLETS));
                    assertThatThrownBy(() ->
                                    cluster.sim.node(0).inspector().operations().migrate("Wallet", _ -> {}))
                            .hasMessageContaining("not final");

                    cluster.deploy(cents, 0, 1, 2);
                    var result = cluster.sim.await(
                            cluster.sim.node(1).inspector().operations().migrate("Wallet", _ -> {}));

                    assertThat(result.problems()).isEmpty();
                    assertThat(cluster.check().versions()).isEqualTo(Map.of(2, (long) WALLETS));
                    cluster.deploy(canary, 0, 1, 2);
                    cluster.depositAndCheck();
                    assertThat(cluster.check().versions()).isEqualTo(Map.of(2, (long) WALLETS));
                }));
    }

    @Test
    void aChangeThatThePreviousReleaseCannotRepresentFails() {
        inCluster(canary, true, 1, cluster -> {
            canary.run(cluster.sim.node(0), "add 1 200");
            assertThatThrownBy(() -> canary.run(cluster.sim.node(0), "add 1 50"))
                    .hasMessageContaining("the value of cents would change");
            assertThat(canary.run(cluster.sim.node(0), "get 1")).isEqualTo("200");
        });
    }

    @Test
    void aDryRunListsTheStatesThatWouldFailAndAMigrationSkipsThem() {
        inCluster(euros, true, 1, cluster -> {
            cluster.depositAndCheck();
            cluster.run(0, "add unlucky 1300");
            cluster.deploy(cents, 0, 1, 2);

            var dry = cluster.check();
            assertThat(dry.problems()).singleElement().asString().contains("wallet-unlucky", "from version 1 failed");
            assertThat(dry.migrated()).isEqualTo(WALLETS);
            assertThat(cluster.check().versions()).isEqualTo(Map.of(1, WALLETS + 1L));

            cluster.sim.await(cluster.sim.node(2).inspector().operations().migrate("Wallet", _ -> {}));
            assertThat(cluster.check().versions()).isEqualTo(Map.of(1, 1L, 2, (long) WALLETS));
        });
    }

    @Test
    void afterAnUnsafeRollbackAsksAreNotProcessedAndHealthSaysWhy() {
        inCluster(cents, true, 1, cluster -> {
            cents.run(cluster.sim.node(0), "add 1 200");
            cluster.deploy(euros, 0, 1, 2);

            for (int node : List.of(0, 1, 2)) {
                assertThatThrownBy(() -> cluster.run(node, "add 1 100"))
                        .isInstanceOfSatisfying(
                                AskException.class,
                                e -> assertThat(e.mayHaveBeenProcessed())
                                        .as("%s", e)
                                        .isFalse());
            }
            assertThat(IntStream.range(0, NODES)
                            .mapToObj(node -> cluster.sim.node(node).health().toString()))
                    .anyMatch(each -> each.contains("can't start"));
        });
    }

    @ParameterizedTest
    @CsvSource({"String, words[3]", "@Required String, words[3]", "@Required Long, (Long) 0L"})
    void anOldNodeIgnoresANewComponentOnlyIfItIsNotRequired(String declaration, String value, @TempDir Path folder)
            throws IOException {
        var withNote = WalletReleases.withNote(folder, declaration, value);
        inCluster(euros, true, 1, cluster -> {
            cluster.deploy(withNote, 0);
            cluster.depositAndCheck();
            int rejected = 0;
            for (int wallet = 0; wallet < WALLETS; wallet++) {
                try {
                    cluster.run(0, "add " + wallet + " 100 gift");
                } catch (AskException e) {
                    assertThat(e).hasMessageContaining("required component note");
                    assertThat(e.mayHaveBeenProcessed()).isFalse();
                    assertThat(cluster.run(0, "get " + wallet)).isEqualTo("200");
                    rejected++;
                }
            }
            assertThat(rejected > 0).isEqualTo(declaration.startsWith("@Required"));
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void aRetryThroughAnotherReleaseIsARepetitionWhereverTheActorRuns(int first, int second, @TempDir Path folder)
            throws IOException {
        var withNote = WalletReleases.withNote(folder, "String", "words[3]");
        inCluster(euros, true, 1, cluster -> {
            cluster.deploy(withNote, 0);
            for (int wallet = 0; wallet < WALLETS; wallet++) {
                var request = "once " + wallet;
                cluster.run(first, request + " 100 gift");
                cluster.run(second, request + " 100 gift");

                assertThat(cluster.run(first, "get " + wallet)).isEqualTo("100");
                assertThatThrownBy(() -> cluster.run(first, request + " 200 gift"))
                        .isInstanceOf(RequestConflictException.class);
            }
        });
    }

    /** The test's view of a release. */
    public interface Client {
        String run(ActorSystem system, String command);
    }

    static final class ReloadedClient implements Client {
        @Override
        @SuppressWarnings("unchecked")
        public String run(ActorSystem system, String command) {
            try {
                var driver = (BiFunction<ActorSystem, String[], Object>)
                        Class.forName("app.Driver").getConstructor().newInstance();
                return String.valueOf(driver.apply(system, command.split(" ", -1)));
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the release has no driver", e);
            }
        }
    }

    @Test
    void aReleaseLoadedFromItsClassesOpensWhatThePreviousOneSaved() throws URISyntaxException {
        try (var first = Release.of(List.of(Path.of(euros.getURLs()[0].toURI())));
                var second = Release.of(List.of(Path.of(cents.getURLs()[0].toURI())))) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                sim.deploy(first);
                first.client(Client.class, ReloadedClient.class).run(sim.system(), "add 1 300");
                sim.deploy(second);
                sim.crash();
                assertThat(second.client(Client.class, ReloadedClient.class).run(sim.system(), "get 1"))
                        .isEqualTo("300");
            });
        }
    }

    @Test
    void aReleaseWithoutActorsIsRejected(@TempDir Path empty) {
        assertThatThrownBy(() -> Release.of(List.of(empty))).hasMessageContaining("must contain compiled actors");
    }

    @Test
    void sqlRowsShowTheirVersionAndARefreshMigratesThem() {
        var schema = TestSchema.create();
        var journal = schema.journal();
        try (var system = euros.as(() -> ActorSystem.builder().journal(journal).build())) {
            euros.run(system, "add 1 300");
        }
        assertThat(cents.as(journal::refreshStates)).isEqualTo(1);
        assertThat(schema.strings("SELECT (state->>'@version') || ' ' || (state->>'cents') FROM casty_state"))
                .containsExactly("2 300");
    }
}
