package dev.casty.tests.turns;

import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The outside world, which records the actions of a test's actors. */
final class World {
    final List<String> log = new ArrayList<>();

    /** The answer of another system, which the test gives. */
    final CompletableFuture<Long> bank = new CompletableFuture<>();

    final CompletableFuture<Boolean> mail = new CompletableFuture<>();

    boolean isBroken = true;

    static World run(BiConsumer<Simulation, World> test) {
        var world = new World();
        Simulation.run(
                1, new MemoryJournal(), simulation -> test.accept(simulation.provide(World.class, world), world));
        return world;
    }

    long count(String entry) {
        return log.stream().filter(entry::equals).count();
    }
}
