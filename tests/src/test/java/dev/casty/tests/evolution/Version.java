package dev.casty.tests.evolution;

import dev.casty.ActorSystem;
import dev.casty.journal.Journal;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.patience.PatientSystem;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** One version of an actor class, compiled with the processor and loaded by its own class loader. */
final class Version {
    private static final String SOURCE = """
        package shop;

        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.util.*;

        %2$s
        @Actor
        @Durable
        class %1$s {
            record Do(String what) {}

            record Show() {}

        %3$s

            transient %1$sContext context;

            @On
            void on(Do order, %1$sContext ctx) {
                context = ctx;
                act(order.what());
            }

            @On
            String on(Show question) {
                return show();
            }

            static String run(ActorSystem system, String what) {
                var cart = system.actor("cart", %1$sRef.spec().supervision(Supervision.stop()));
                if (!what.isEmpty()) {
                    cart.ask(new Do(what));
                }
                return cart.ask(new Show());
            }
        }
        """;

    private final Method run;

    private Version(Method run) {
        this.run = run;
    }

    /** Compiles a class {@code Cart} whose members include {@code void act(String)} and {@code String show()}. */
    static Version of(Path folder, String members) {
        return of(folder, "Cart", "", members);
    }

    /** Compiles a class with the given name and annotation. */
    static Version of(Path folder, String name, String annotation, String members) {
        return compile(folder, Map.of(name, SOURCE.formatted(name, annotation, members)))
                .get(name);
    }

    /** Compiles several classes together, which is much faster than one at a time. */
    static Map<String, Version> all(Path folder, Map<String, String> members) {
        return allOf(folder, "", members);
    }

    /** Like {@link #all}, but adds annotations to each class. */
    static Map<String, Version> allOf(Path folder, String annotations, Map<String, String> members) {
        var sources = new HashMap<String, String>();
        members.forEach((name, each) -> sources.put(name, SOURCE.formatted(name, annotations, each)));
        return compile(folder, sources);
    }

    private static Map<String, Version> compile(Path folder, Map<String, String> sources) {
        try {
            var classes = Files.createTempDirectory(folder, "version");
            var files = new HashMap<String, String>();
            sources.forEach((name, source) -> files.put("shop/" + name + ".java", source));
            Compiled.withCasty(classes, files).requireSuccess();
            var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, Version.class.getClassLoader());
            var versions = new HashMap<String, Version>();
            for (var name : sources.keySet()) {
                var run = loader.loadClass("shop." + name).getDeclaredMethod("run", ActorSystem.class, String.class);
                run.setAccessible(true);
                versions.put(name, new Version(run));
            }
            return versions;
        } catch (IOException | ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Runs the action, unless it is empty, in a new actor system and returns the actor's state as text. */
    String run(Journal journal, String what) {
        try (var system = PatientSystem.builder().journal(journal).build()) {
            return (String) run.invoke(null, system, what);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new AssertionError(e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }
}
