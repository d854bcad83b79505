package dev.casty.tests.readmodels;

import dev.casty.ActorSystem;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiFunction;

/** One release of an application, compiled at test time. Systems that it starts see only its own actors. */
public final class Application extends ApplicationLoader {
    private static final String IMPORTS = """
        package app;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.time.*;
        import java.util.*;
        """;

    private Application(Path classes) {
        super(classes);
    }

    /**
     * Compiles classes in the package {@code app}.
     *
     * @param commands the cases of a switch over {@code words[0]}, which may use {@code system} and {@code words}
     * @param options javac options
     */
    public static Application compile(Path folder, String classes, String commands, String... options)
            throws IOException {
        return of(
                Compiled.withCasty(Files.createTempDirectory(folder, "release"), sources(classes, commands), options));
    }

    /** Compiles the next release of a project, without commands. */
    public static Application compile(Project project, String classes) {
        return of(project.compile(sources(classes, "case \"\" -> \"\";")));
    }

    private static Application of(Compiled compiled) {
        return new Application(compiled.requireSuccess().folder());
    }

    private static Map<String, String> sources(String classes, String commands) {
        var driver = """
            public final class Driver implements java.util.function.BiFunction<ActorSystem, String[], Object> {
                public Object apply(ActorSystem system, String[] words) {
                    return switch (words[0]) { %s default -> throw new IllegalArgumentException(words[0]); };
                }
            }
            """.formatted(commands);
        return Map.of("app/Driver.java", IMPORTS + classes + driver);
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
