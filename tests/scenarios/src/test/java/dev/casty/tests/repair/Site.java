package dev.casty.tests.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A simulated system on one kind of storage, as an operator sees it from its first node. */
final class Site {

    static final EffectFilter ALL = EffectFilter.all();
    static final EffectFilter DEAD = ALL.withStatus(Status.DEAD_LETTER);
    static final EffectFilter FAILING = ALL.withStatus(Status.FAILING);

    final World world = new World();
    final Random random;
    final int size;
    private final Function<Integer, ActorSystem> nodes;
    private final Consumer<Duration> clock;
    private final Consumer<Integer> crash;

    Site(Simulation simulation) {
        random = new Random(simulation.seed());
        size = 1;
        nodes = _ -> simulation.system();
        clock = simulation::advance;
        crash = _ -> simulation.crash();
        simulation.provide(World.class, world);
        simulation.slowDisk(Duration.ofMillis(1), Duration.ofMillis(5));
    }

    Site(ClusterSimulation cluster) {
        random = new Random(cluster.seed());
        size = cluster.size();
        nodes = cluster::node;
        clock = cluster::advance;
        crash = node -> {
            cluster.kill(node);
            cluster.restart(node);
        };
        IntStream.range(0, size).forEach(each -> cluster.provide(each, World.class, world));
    }

    static void run(Storage storage, int seeds, Consumer<Site> test) {
        Seeds.forEach(
                seeds,
                seed -> storage.simulate(
                        seed, each -> test.accept(new Site(each)), each -> test.accept(new Site(each))));
    }

    static void run(Storage storage, Consumer<Site> test) {
        run(storage, Depth.of(1, storage == Storage.FILE ? 10 : 1, 100), test);
    }

    ActorSystem node(int number) {
        return nodes.apply(number % size);
    }

    Operations operations() {
        return node(0).inspector().operations();
    }

    ShopRef shop(int number) {
        return ShopRef.of(node(0), number);
    }

    void tell(int shop, Shop.Step step, int... amounts) {
        for (int amount : amounts) {
            shop(shop).ask(new Shop.Run(step, amount));
        }
    }

    List<Integer> booked() {
        return TillRef.of(node(0)).ask(new Till.Booked());
    }

    List<String> notes(int shop) {
        return shop(shop).ask(new Shop.Notes());
    }

    void advanceMillis(int millis) {
        clock.accept(Duration.ofMillis(millis));
    }

    void advanceSeconds(int seconds) {
        clock.accept(Duration.ofSeconds(seconds));
    }

    void crash(int node) {
        crash.accept(node);
    }

    void crashAll() {
        for (int node = 0; node < size; node++) {
            crash(node);
            advanceSeconds(10);
        }
    }

    <T> T await(CompletableFuture<T> future) {
        for (int step = 0; step < 20_000 && !future.isDone(); step++) {
            advanceMillis(10);
        }
        return future.resultNow();
    }

    EffectPage page(EffectFilter filter) {
        return await(operations().effects(filter, "", 100));
    }

    List<EffectReport> effects(EffectFilter filter) {
        var page = page(filter);
        assertThat(page.gaps()).isEmpty();
        return page.effects();
    }

    /** Returns the number of repaired effects, a moment after the repair. */
    long repair(RepairAction action, EffectFilter filter) {
        var result = await(operations().repair(action, filter));
        assertThat(result.problems()).isEmpty();
        advanceSeconds(1);
        return result.repaired();
    }

    ActorState state(int shop) {
        return await(operations().state(shop(shop).path())).orElseThrow();
    }

    /** Returns a figure's sum over all nodes, from the second of two readings. */
    long figure(String name) {
        IntStream.range(0, size).forEach(each -> node(each).figures());
        advanceSeconds(1);
        return IntStream.range(0, size)
                .boxed()
                .flatMap(each -> node(each).figures().stream())
                .filter(each -> each.measure().name().equals(name))
                .mapToLong(each -> Math.round(each.value()))
                .sum();
    }

    /** Collects the reports of an operator's drops from now on. */
    List<String> drops() {
        var reasons = new ArrayList<String>();
        for (int each = 0; each < size; each++) {
            node(each).events().subscribe(SystemEvent.DeadLetter.class, event -> {
                if (event.reason().contains("operator")) {
                    reasons.add(event.reason());
                }
            });
        }
        return reasons;
    }
}
