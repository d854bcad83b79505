package dev.casty.tests.classes;

import static java.util.stream.Collectors.joining;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.tests.classes.Verdict.Kind;
import dev.casty.tests.classes.Verdict.Violation;
import dev.casty.tests.fixtures.Compiled;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of compiling many generated actors in one javac task. An error keeps javac from generating any class, so
 * the actors without an error are then compiled again.
 */
final class Build {
    private static final int BATCH_SIZE = 50;
    private static final String NO_LIMIT = "1000000";

    /** The actors that have class files. */
    final List<Program> accepted = new ArrayList<>();

    /** The actors that have an error. */
    final List<Program> rejected = new ArrayList<>();

    final List<Violation> crashes = new ArrayList<>();

    /** The diagnostics of each actor, from the compilation that has accepted or rejected it. */
    final List<Diagnostic> diagnostics = new ArrayList<>();

    private final List<Path> library;
    private final Path folder;

    private Build(List<Path> library, Path folder) {
        this.library = library;
        this.folder = folder;
    }

    /** Writes the actors one batch at a time. */
    static Iterable<List<Program>> batches(List<Blueprint> blueprints) {
        // This gathers the actors that get errors in a few batches, so that the others are compiled only once.
        var sorted = blueprints.stream()
                .sorted(Comparator.comparing(each -> each.riskyFeatures().toString()))
                .toList();
        return () -> sorted.stream()
                .map(Blueprint::write)
                .gather(Gatherers.windowFixed(BATCH_SIZE))
                .iterator();
    }

    /** Compiles only the actors' own classes if there is a library, which then has the rest. */
    static Build of(List<Program> batch, List<Path> library, Path folder) {
        var build = new Build(library, folder);
        build.add(batch);
        return build;
    }

    static URLClassLoader loader(List<Path> folders) throws IOException {
        var classPath = new ArrayList<URL>();
        for (var each : folders) {
            classPath.add(each.toUri().toURL());
        }
        return new URLClassLoader(classPath.toArray(URL[]::new), Build.class.getClassLoader());
    }

    /** Returns the jars or folders that contain the classes. */
    private static Stream<Path> locationsOf(Class<?>... classes) {
        return Stream.of(classes)
                .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                .map(each -> Path.of(URI.create(each.toString())));
    }

    private void add(List<Program> programs) {
        if (programs.isEmpty()) {
            return;
        }
        var compiled = compile(programs);
        var found = Diagnostic.parse(compiled.output());
        if (compiled.succeeded()) {
            accepted.addAll(programs);
            diagnostics.addAll(found);
            return;
        }
        var errors = found.stream().filter(Diagnostic::isError).toList();
        // An error from the processor ends the compilation early, which may cause errors in unrelated actors.
        var coded = errors.stream().filter(each -> each.code().isPresent()).toList();
        var decisive = coded.isEmpty() ? errors : coded;
        var remaining = new ArrayList<Program>();
        for (var program : programs) {
            if (decisive.stream().anyMatch(each -> each.belongsTo(program))) {
                rejected.add(program);
                found.stream().filter(each -> each.belongsTo(program)).forEach(diagnostics::add);
            } else {
                remaining.add(program);
            }
        }
        if (remaining.size() < programs.size()) {
            add(remaining);
        } else if (programs.size() == 1) {
            crashes.add(new Violation(programs.getFirst(), Kind.PROCESSOR_CRASH, compiled.output()));
        } else {
            add(programs.subList(0, programs.size() / 2));
            add(programs.subList(programs.size() / 2, programs.size()));
        }
    }

    private Compiled compile(List<Program> programs) {
        var sources = new TreeMap<String, String>();
        programs.forEach(each -> sources.putAll(each.sources()));
        sources.keySet().removeIf(file -> !library.isEmpty() && !file.endsWith("/" + Program.ACTOR + ".java"));
        // The compiler looks for each name in all jars and modules, so it gets only those that the actors need.
        var classPath = Stream.concat(library.stream(), locationsOf(Actor.class, ActorSystem.class, Nullable.class))
                .map(Path::toString)
                .collect(joining(File.pathSeparator));
        String[] options = {
            "-cp", classPath, "--limit-modules=java.compiler", "-Xmaxerrs", NO_LIMIT, "-Xmaxwarns", NO_LIMIT
        };
        try {
            return Compiled.withCasty(folder, sources, options);
        } catch (RuntimeException e) {
            var trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return new Compiled(false, trace.toString(), folder);
        }
    }
}
