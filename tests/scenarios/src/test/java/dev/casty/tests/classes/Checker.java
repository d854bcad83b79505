package dev.casty.tests.classes;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import dev.casty.tests.classes.Verdict.Kind;
import dev.casty.tests.classes.Verdict.Violation;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.fixtures.Scratch;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compiles generated actors, and runs a {@link Comparison} for each that gets no diagnostic.
 *
 * <p>Many actors share one javac task. An error keeps javac from generating any class, so the actors without an error
 * are then compiled again.
 */
final class Checker {
    private static final int BATCH_SIZE = 50;
    private static final String NO_LIMIT = "1000000";

    private final Path scratch;

    Checker(Path scratch) {
        this.scratch = scratch;
    }

    /** Reports one verdict for each blueprint, in any order. */
    void check(List<Blueprint> blueprints, Consumer<Verdict> verdicts) throws IOException {
        // This gathers the actors that get errors in a few batches, so that the others are compiled only once.
        var sorted = blueprints.stream()
                .sorted(Comparator.comparing(each -> each.riskyFeatures().toString()))
                .toList();
        for (var group : Defaults.V3.group(sorted, Blueprint::seed).values()) {
            for (int i = 0; i < group.size(); i += BATCH_SIZE) {
                var batch = group.subList(i, Math.min(group.size(), i + BATCH_SIZE));
                checkBatch(batch.stream().map(Blueprint::write).toList(), List.of(), verdicts);
            }
        }
    }

    /** Drops features for as long as the same kind of violation remains. */
    Violation shrink(Violation violation) throws IOException {
        var blueprint = violation.program().blueprint();
        if (blueprint.features().size() == 1) {
            return violation;
        }
        var smaller = new ArrayList<Violation>();
        check(blueprint.features().stream().map(blueprint::without).toList(), verdict -> {
            if (verdict instanceof Violation found && found.kind() == violation.kind()) {
                smaller.add(found);
            }
        });
        return smaller.isEmpty() ? violation : shrink(smaller.getFirst());
    }

    /** Compiles only the actors' own classes if there is a library, which then has the rest. */
    private void checkBatch(List<Program> programs, List<Path> library, Consumer<Verdict> verdicts) throws IOException {
        if (programs.isEmpty()) {
            return;
        }
        var folder = Files.createTempDirectory(scratch, "classes");
        try {
            var compiled = compile(programs, library, folder);
            if (compiled.succeeded()) {
                var equal = run(programs, library, compiled, verdicts);
                if (library.isEmpty()) {
                    checkPrecompiled(equal, folder, verdicts);
                }
            } else {
                retryWithoutErrors(programs, library, compiled, verdicts);
            }
        } finally {
            Scratch.delete(folder);
        }
    }

    /** An actor that equals the plain object must also do so if its superclasses come from another module. */
    private void checkPrecompiled(List<Program> programs, Path classes, Consumer<Verdict> verdicts) throws IOException {
        try (var files = Files.walk(classes)) {
            for (var each : files.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().contains(Program.ACTOR))
                    .toList()) {
                Files.delete(each);
            }
        }
        var subclasses =
                programs.stream().filter(each -> each.layers().size() > 1).toList();

        checkBatch(subclasses, List.of(classes), verdict -> {
            if (verdict instanceof Violation found) {
                var detail = found.kind() + ": " + found.detail();
                verdicts.accept(new Violation(found.program(), Kind.WRONG_IF_PRECOMPILED, found.suspects(), detail));
            }
        });
    }

    private static Compiled compile(List<Program> programs, List<Path> library, Path folder) {
        var sources = new TreeMap<String, String>();
        programs.forEach(each -> sources.putAll(each.sources()));
        sources.keySet().removeIf(file -> !library.isEmpty() && !file.endsWith("/" + Program.ACTOR + ".java"));
        var classPath = Stream.concat(
                        library.stream().map(Path::toString), Stream.of(System.getProperty("java.class.path")))
                .collect(joining(File.pathSeparator));
        var defaults =
                Defaults.V3.orOlder(programs.getFirst().blueprint().seed()).option();
        try {
            return Compiled.withCasty(
                    folder, sources, defaults, "-cp", classPath, "-Xmaxerrs", NO_LIMIT, "-Xmaxwarns", NO_LIMIT);
        } catch (RuntimeException e) {
            var trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return new Compiled(false, trace.toString(), folder);
        }
    }

    /** Returns the actors that equal the plain object. */
    private static List<Program> run(
            List<Program> programs, List<Path> library, Compiled compiled, Consumer<Verdict> verdicts)
            throws IOException {
        var diagnostics = Diagnostic.parse(compiled.output());
        var classPath = new ArrayList<>(List.of(compiled.folder().toUri().toURL()));
        for (var each : library) {
            classPath.add(each.toUri().toURL());
        }
        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), Checker.class.getClassLoader())) {
            var all = programs.stream()
                    .map(each -> judge(each, library.isEmpty() ? diagnostics : withoutCautions(each, diagnostics))
                            .orElseGet(() -> Comparison.run(each, loader)))
                    .toList();
            all.forEach(verdicts);
            return all.stream()
                    .filter(Verdict.Equal.class::isInstance)
                    .map(Verdict::program)
                    .toList();
        }
    }

    /**
     * Without its source, a transient field that holds an element looks like one that holds a collection, so the processor may
     * warn. The actor must equal the plain object nonetheless.
     */
    private static List<Diagnostic> withoutCautions(Program program, List<Diagnostic> diagnostics) {
        var blueprint = program.blueprint();
        boolean mayWarn = !blueprint.isRisky() && blueprint.features().contains(Feature.OLD_REFERENCE);
        return diagnostics.stream()
                .filter(each -> !mayWarn || each.isError() || !each.code().equals(Optional.of("CASTY-0213")))
                .toList();
    }

    private void retryWithoutErrors(
            List<Program> programs, List<Path> library, Compiled compiled, Consumer<Verdict> verdicts)
            throws IOException {
        var diagnostics = Diagnostic.parse(compiled.output());
        var errors = diagnostics.stream().filter(Diagnostic::isError).toList();
        // An error from the processor ends the compilation early, which may cause errors in unrelated actors.
        var coded = errors.stream().filter(each -> each.code().isPresent()).toList();
        var decisive = coded.isEmpty() ? errors : coded;
        var remaining = new ArrayList<Program>();
        for (var program : programs) {
            if (decisive.stream().anyMatch(each -> each.belongsTo(program))) {
                verdicts.accept(judge(program, diagnostics).orElseThrow());
            } else {
                remaining.add(program);
            }
        }
        if (remaining.size() < programs.size()) {
            checkBatch(remaining, library, verdicts);
        } else if (programs.size() == 1) {
            verdicts.accept(new Violation(programs.getFirst(), Kind.PROCESSOR_CRASH, compiled.output()));
        } else {
            checkBatch(programs.subList(0, programs.size() / 2), library, verdicts);
            checkBatch(programs.subList(programs.size() / 2, programs.size()), library, verdicts);
        }
    }

    /** Returns the verdict that the diagnostics imply, or nothing if the actor must be run. */
    private static Optional<Verdict> judge(Program program, List<Diagnostic> all) {
        var diagnostics = all.stream()
                .filter(each -> each.belongsTo(program))
                .filter(each -> each.isError() || (each.code().isPresent() && each.isInSourceOf(program)))
                .toList();
        if (diagnostics.isEmpty()) {
            return Optional.empty();
        }
        var text = diagnostics.stream().map(Diagnostic::toString).distinct().collect(joining("\n"));
        if (diagnostics.stream().anyMatch(each -> !each.isInSourceOf(program))) {
            return Optional.of(new Violation(program, Kind.ERROR_IN_GENERATED_FILE, text));
        }
        if (diagnostics.stream().anyMatch(each -> each.code().isEmpty())) {
            return Optional.of(new Violation(program, Kind.ERROR_WITHOUT_CODE, text));
        }
        if (!program.blueprint().isRisky()) {
            return Optional.of(new Violation(program, Kind.CLEAN_CLASS_REJECTED, text));
        }
        var codes = diagnostics.stream()
                .map(each -> each.severity() + " " + each.code().orElseThrow())
                .collect(toCollection(TreeSet::new));
        return Optional.of(new Verdict.Rejected(program, codes));
    }
}
