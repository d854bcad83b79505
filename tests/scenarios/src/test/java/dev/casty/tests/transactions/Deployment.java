package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.TestSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * The running systems of a test, whatever their storage.
 *
 * @param node returns a system; a single process has every number
 * @param restart restarts all systems, so that only what is stored remains
 */
record Deployment(
        IntFunction<ActorSystem> node, Runnable restart, Consumer<Duration> sleep, Consumer<BooleanSupplier> await) {
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    static void simulated(long seed, Consumer<Deployment> test) {
        Simulation.run(
                seed,
                new MemoryJournal(),
                sim -> test.accept(new Deployment(_ -> sim.system(), sim::restart, sim::advance, condition -> {
                    sim.advance(PATIENCE);
                    assertThat(condition.getAsBoolean()).isTrue();
                })));
    }

    static void simulatedCluster(long seed, Consumer<Deployment> test) {
        ClusterSimulation.runWithSharedJournal(seed, NODES, sim -> {
            sim.advance(Duration.ofSeconds(10));
            Runnable restart = () -> {
                IntStream.range(0, NODES).forEach(sim::kill);
                IntStream.range(0, NODES).forEach(sim::restart);
                sim.advance(PATIENCE);
            };
            test.accept(new Deployment(
                    number -> sim.node(number % NODES),
                    restart,
                    sim::advance,
                    condition -> assertThat(sim.await(PATIENCE, condition)).isTrue()));
        });
    }

    static void postgres(int nodes, Consumer<Deployment> test) {
        TestSchema.assumeInstalled();
        var schema = TestSchema.create();
        real(
                nodes,
                nodes == 1
                        ? schema::start
                        : () -> ClusterSystem.start(ClusterConfig.local()
                                .lease(Duration.ofSeconds(10))
                                .port(0)
                                .askTimeout(PATIENCE)
                                .journal(schema.journal())
                                .build()),
                test);
    }

    private static void real(int nodes, Supplier<ActorSystem> start, Consumer<Deployment> test) {
        List<ActorSystem> systems = new ArrayList<>();
        Runnable restart = () -> {
            systems.forEach(ActorSystem::close);
            systems.clear();
            IntStream.range(0, nodes).forEach(_ -> systems.add(start.get()));
        };
        try {
            restart.run();
            test.accept(new Deployment(
                    number -> systems.get(number % nodes),
                    restart,
                    time -> Awaitility.await().pollDelay(time).atMost(PATIENCE).until(() -> true),
                    condition -> Awaitility.await().atMost(PATIENCE).until(condition::getAsBoolean)));
        } finally {
            systems.forEach(ActorSystem::close);
        }
    }

    ActorSystem system() {
        return node.apply(0);
    }

    AccountRef account(int number) {
        return AccountRef.of(system(), number);
    }

    /** Reads through another node than the one that runs the transactions. */
    List<Long> balances(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(each -> AccountRef.of(node.apply(1), each).ask(new Account.Balance()))
                .toList();
    }
}
