package dev.casty.tests.releases;

import dev.casty.journal.Journal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * One compiled version of a program in the package {@code shop}. Its class {@code Main} has the static methods
 * {@code act(Simulation)}, which causes effects, and {@code report(Simulation, World)}, which logs the stored state.
 */
record Release(Compiled compiled) {
    private static final String HEAD = """
        package shop;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.stream.*;
        import dev.casty.testkit.Simulation;
        import dev.casty.tests.releases.World;
        import java.time.*;
        """;

    /** Longer than every reminder and every backoff. */
    private static final Duration SETTLING_TIME = Duration.ofMinutes(10);

    /** The log of the program's handlers: first for the stored data, and then for the effects of acting again. */
    record Observations(List<String> stored, List<String> fresh) {}

    static Release compile(Path folder, String source, String... options) {
        try {
            var classes = Files.createTempDirectory(folder, "release");
            return new Release(Compiled.withCasty(classes, Map.of("shop/Main.java", HEAD + source), options));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Acts while the world is down, so that the effects stay pending in the journal. */
    void actDuringOutage(Journal journal) {
        var world = new World(true);
        run(journal, world, (main, simulation) -> {
            call(main, "act", simulation);
            simulation.runUntilIdle();
        });
    }

    /** Completes the pending effects in a journal, and then acts again. */
    Observations recover(Journal journal) {
        var world = new World(false);
        var stored = new ArrayList<String>();
        run(journal, world, (main, simulation) -> {
            call(main, "report", simulation, world);
            simulation.advance(SETTLING_TIME);
            stored.addAll(world.drain());
            call(main, "act", simulation);
            simulation.advance(SETTLING_TIME);
        });
        return new Observations(stored, world.drain());
    }

    /** Casty finds the actor classes of stored deliveries through the context class loader. */
    private void run(Journal journal, World world, BiConsumer<Class<?>, Simulation> body) {
        try (var loader = new ApplicationLoader(compiled.requireSuccess().folder())) {
            var main = loader.loadClass("shop.Main");
            loader.run(() -> Simulation.run(
                    1, journal, simulation -> body.accept(main, simulation.provide(World.class, world))));
        } catch (IOException | ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static void call(Class<?> main, String name, Object... arguments) {
        try {
            var types = List.of(arguments).stream().map(Object::getClass).toArray(Class<?>[]::new);
            var method = main.getDeclaredMethod(name, types);
            method.setAccessible(true);
            method.invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(name + " failed", e);
        }
    }
}
