package dev.casty.tests.strict;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One simulated process or three nodes, so that each rule is tested on both. */
record Deployment(
        Script script, Supplier<List<? extends ActorSystem>> nodes, Consumer<Duration> clock, Runnable crash) {
    private static final int NODES = 3;

    static void alone(Consumer<Deployment> test) {
        var script = Script.install();
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Script.class, script);
            test.accept(new Deployment(script, () -> List.of(sim.system()), sim::advance, sim::crash));
        });
    }

    static void everywhere(Consumer<Deployment> test) {
        alone(test);
        ClusterSimulation.run(1, NODES, sim -> test.accept(of(sim)));
        ClusterSimulation.runWithSharedJournal(2, NODES, sim -> test.accept(of(sim)));
    }

    static Deployment of(ClusterSimulation sim) {
        var script = Script.install();
        IntStream.range(0, NODES).forEach(each -> sim.provide(each, Script.class, script));
        sim.advance(Duration.ofSeconds(10));
        return new Deployment(
                script, () -> IntStream.range(0, NODES).mapToObj(sim::node).toList(), sim::advance, () -> {
                    IntStream.range(0, NODES).forEach(sim::kill);
                    IntStream.range(0, NODES).forEach(sim::restart);
                    sim.advance(Duration.ofSeconds(30));
                });
    }

    ActorSystem system() {
        return nodes.get().getFirst();
    }

    void advance(Duration time) {
        clock.accept(time);
    }

    /** Returns how much an account has gained, after it has handled what it had stashed. */
    long gainOf(String owner) {
        var account = AccountRef.of(system(), owner);
        account.send(new Account.GetBalance());
        return account.ask(new Account.GetBalance(), Duration.ofMinutes(1)) - 1_000;
    }

    /** Returns the hazards that any node reports. */
    String hazards() {
        return warnings()
                .filter(each -> each.contains("may lose or duplicate data") || each.contains("Casty has rejected"))
                .collect(Collectors.joining("\n"));
    }

    /** Returns all reasons in the health of any node. */
    String health() {
        return warnings().collect(Collectors.joining("\n"));
    }

    private Stream<String> warnings() {
        return nodes.get().stream()
                .flatMap(each -> each.health().reasons().stream())
                .map(Health.Reason::text);
    }

    /** Applies an operator's action to every effect with a status, and returns how many there were. */
    int repair(EffectReport.Status status, RepairAction action) {
        var operations = system().inspector().operations();
        var filter = EffectFilter.all().withStatus(status);
        var listed = operations.effects(filter, "", Operations.MAX_LIMIT).toCompletableFuture();
        advance(Duration.ofSeconds(2));
        var effects = listed.resultNow().effects();
        var _ = operations.repair(action, filter);
        advance(Duration.ofSeconds(2));
        return effects.size();
    }
}
