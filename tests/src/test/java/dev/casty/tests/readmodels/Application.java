package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.tests.docs.Compiled;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** One release of an application, compiled at test time. Systems that it starts see only its own actors. */
public final class Application extends URLClassLoader {
    private static final String IMPORTS = """
        package app;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.time.*;
        import java.util.*;
        """;

    private Application(Path classes) throws IOException {
        super(new URL[] {classes.toUri().toURL()}, Application.class.getClassLoader());
    }

    /**
     * Compiles classes in the package {@code app}.
     *
     * @param commands the cases of a switch over {@code words[0]}, which may use {@code system} and {@code words}
     * @param options javac options
     */
    public static Application compile(Path folder, String classes, String commands, String... options)
            throws IOException {
        var driver = """
            public final class Driver implements java.util.function.BiFunction<ActorSystem, String[], Object> {
                public Object apply(ActorSystem system, String[] words) {
                    return switch (words[0]) { %s default -> throw new IllegalArgumentException(words[0]); };
                }
            }
            """.formatted(commands);
        var compiled = Compiled.withCasty(
                Files.createTempDirectory(folder, "release"),
                Map.of("app/Driver.java", IMPORTS + classes + driver),
                options);
        assertThat(compiled.succeeded()).as(compiled.output()).isTrue();
        return new Application(compiled.folder());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        // The relay of the outbox is an actor of casty-postgres, which a system activates by this name after a restart.
        return name.startsWith("META-INF/casty/") && !name.endsWith("/casty.OutboxRelay")
                ? findResources(name)
                : super.getResources(name);
    }

    /** Starts a system, or does anything else, as this release. */
    public <T> T as(Supplier<T> work) {
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            return work.get();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Runs a command, and returns its result as text. */
    @SuppressWarnings("unchecked")
    public String run(ActorSystem system, String command) {
        try {
            var driver = (BiFunction<ActorSystem, String[], Object>)
                    loadClass("app.Driver").getConstructor().newInstance();
            return String.valueOf(driver.apply(system, command.split(" ", -1)));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the driver can't be created", e);
        }
    }
}
