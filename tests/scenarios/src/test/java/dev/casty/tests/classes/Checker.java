package dev.casty.tests.classes;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import dev.casty.tests.classes.Verdict.Kind;
import dev.casty.tests.classes.Verdict.Violation;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compiles generated actors, and runs a {@link Comparison} for each that no diagnostic excuses. */
final class Checker {
    private final Path scratch;

    Checker(Path scratch) {
        this.scratch = scratch;
    }

    /** Reports one verdict for each blueprint, in any order. */
    void check(List<Blueprint> blueprints, Consumer<Verdict> verdicts) throws IOException {
        for (var batch : Build.batches(blueprints)) {
            checkBatch(batch, List.of(), verdicts);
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

    private void checkBatch(List<Program> batch, List<Path> library, Consumer<Verdict> verdicts) throws IOException {
        var folder = Files.createTempDirectory(scratch, "classes");
        try {
            var build = Build.of(batch, library, folder);
            build.crashes.forEach(verdicts);
            build.rejected.forEach(
                    each -> verdicts.accept(judge(each, build.diagnostics).orElseThrow()));
            var equal = run(build, library, folder, verdicts);
            if (library.isEmpty()) {
                checkPrecompiled(equal, folder, verdicts);
            }
        } finally {
            Scratch.delete(folder);
        }
    }

    /** An actor that equals the plain object must also do so if its superclasses come from another module. */
    private void checkPrecompiled(List<Program> batch, Path classes, Consumer<Verdict> verdicts) throws IOException {
        try (var files = Files.walk(classes)) {
            for (var each : files.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().contains(Program.ACTOR))
                    .toList()) {
                Files.delete(each);
            }
        }
        var subclasses = batch.stream().filter(each -> each.layers().size() > 1).toList();

        checkBatch(subclasses, List.of(classes), verdict -> {
            if (verdict instanceof Violation found) {
                var detail = found.kind() + ": " + found.detail();
                verdicts.accept(new Violation(found.program(), Kind.WRONG_IF_PRECOMPILED, found.suspects(), detail));
            }
        });
    }

    /** Returns the actors that equal the plain object. */
    private static List<Program> run(Build build, List<Path> library, Path folder, Consumer<Verdict> verdicts)
            throws IOException {
        var diagnostics = build.diagnostics;
        try (var loader =
                Build.loader(Stream.concat(Stream.of(folder), library.stream()).toList())) {
            var all = build.accepted.stream()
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

    /** Returns the verdict that the diagnostics imply, or nothing if the actor must be run. */
    private static Optional<Verdict> judge(Program program, List<Diagnostic> all) {
        var diagnostics = all.stream()
                .filter(each -> each.belongsTo(program))
                .filter(each -> each.isError() || (each.code().isPresent() && each.isInSourceOf(program)))
                .filter(each -> each.isError() || !program.blueprint().hasHolder())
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
