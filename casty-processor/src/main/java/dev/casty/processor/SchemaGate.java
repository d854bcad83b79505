package dev.casty.processor;

import dev.casty.processor.evolution.Evolution;
import dev.casty.processor.evolution.Findings;
import dev.casty.processor.evolution.NullMarks;
import dev.casty.processor.evolution.ProjectionRule;
import dev.casty.processor.evolution.RemovedActors;
import dev.casty.processor.evolution.SchemaRules;
import dev.casty.processor.evolution.UnmigratedMessageRule;
import dev.casty.processor.evolution.UnnoticedChangeRule;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Defaults;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.read.ModuleFolder;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DiagnosticFormatter;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.ActorFacts;
import dev.casty.processor.schema.Baseline;
import dev.casty.processor.schema.ProjectionFacts;
import dev.casty.processor.schema.SchemaException;
import dev.casty.processor.schema.SchemaFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.Diagnostic.Kind;

/**
 * Checks the actors and projections of a compilation against a schema file: the one that an option names, or else {@code casty.schema}
 * in the module's folder, if it exists. The file is not read through the {@code Filer}, because Gradle would then
 * recompile everything each time.
 */
final class SchemaGate {
    /** The option with the file's path. It is also the default file name. */
    static final String FILE = "casty.schema";

    /** The option that updates the file. */
    static final String UPDATE = "casty.schema.update";

    private static final Set<String> ON = Set.of("", "true", "yes", "on", "1");
    private static final Set<String> OFF = Set.of("false", "no", "off", "0");

    private final ProcessingEnvironment environment;
    private final Optional<Path> named;
    private final boolean isUpdating;
    private final Defaults moduleDefaults;
    private final SchemaUpdates updates;

    /** The contents of each file; empty if it is unusable, which is reported once. */
    private final Map<Path, Optional<Baseline>> baselines = new HashMap<>();

    /** Printed in the last round, because with {@code -Werror} a warning would end processing early. */
    private final Map<String, Kind> remarks = new LinkedHashMap<>();

    /** The actors that a file has facts about. */
    private final Set<String> described = new HashSet<>();

    /** The check of one class against the file that covers it. */
    private interface Comparison {
        List<Violation> with(SchemaFile file, Baseline baseline);
    }

    SchemaGate(ProcessingEnvironment environment, Defaults moduleDefaults) {
        this.environment = environment;
        this.moduleDefaults = moduleDefaults;
        var options = environment.getOptions();
        named = Optional.ofNullable(options.get(FILE))
                .filter(each -> !each.isBlank())
                .map(Path::of);
        var update = options.containsKey(UPDATE)
                ? Optional.ofNullable(options.get(UPDATE)).orElse("").toLowerCase(Locale.ROOT)
                : "false";
        isUpdating = ON.contains(update);
        if (!isUpdating && !OFF.contains(update)) {
            addRemark(
                    Kind.WARNING,
                    "-A" + UPDATE + " must be true or false, but was " + options.get(UPDATE) + ". " + FILE
                            + " is not updated");
        }
        updates = new SchemaUpdates(environment);
    }

    /** Returns the actor's incompatibilities with earlier versions, or else what the file is missing. */
    List<Violation> check(ActorModel actor, Compilation compilation) {
        var violations =
                check(actor.declaration(), compilation, (file, baseline) -> check(actor, compilation, file, baseline));
        if (actor.durability() instanceof Durable) {
            reportMissingFile(actor, compilation);
        }
        if (!described.contains(ActorFacts.subject(actor))) {
            // Only a note, because the messages may be newer than the migration, or the migration long finished.
            UnmigratedMessageRule.withoutSchema(actor)
                    .ifPresent(each -> addRemark(Kind.NOTE, DiagnosticFormatter.of(each)));
        }
        return violations;
    }

    private void reportMissingFile(ActorModel actor, Compilation compilation) {
        var declaration = actor.declaration();
        if (named.isPresent()
                || isUpdating
                || fileOfExternalSource(declaration, compilation).isPresent()) {
            return;
        }
        var module = ModuleFolder.of(compilation, declaration.origin().element(), environment.getFiler());
        if (module.filter(each -> each.isTest() || fileIn(each).isPresent()).isPresent()) {
            return;
        }
        var prefix = "[" + Code.UNUSABLE_SCHEMA + "] ";
        var update = ", and compile once with -A" + UPDATE + "=true";
        var cause =
                module.map(each -> each.path().resolve(FILE) + " doesn't exist. Create it as an empty file" + update);
        if (!actor.operations().operations().isEmpty()) {
            // Nothing in the source shows that a parameter's name is stored, so every version of the defaults warns.
            addRemark(
                    Kind.WARNING,
                    prefix + "renaming an operation or a parameter would silently lose its stored values, because "
                            + cause.orElse("there is no " + FILE + ". Create it as an empty file in the module's folder"
                                    + update));
        } else {
            cause.ifPresent(each -> addRemark(
                    Kind.NOTE, prefix + "changes that make stored states unreadable are not detected, because " + each));
        }
    }

    /** Returns the changes to a projection's identity, or else what the file is missing. */
    List<Violation> check(ProjectionModel projection, Compilation compilation) {
        return check(
                projection.declaration(),
                compilation,
                (file, baseline) -> check(projection, compilation, file, baseline));
    }

    private List<Violation> check(Declaration declaration, Compilation compilation, Comparison comparison) {
        var external = fileOfExternalSource(declaration, compilation);
        if (external.isPresent()) {
            // Only warnings, because the sources may belong to another module, which this one merely compiles too.
            var note = "the source is outside the module; pass -A" + FILE + "="
                    + external.get().path() + " to make this an error";
            compare(declaration, external.get(), comparison).forEach(each -> warn(each.because(note)));
            return List.of();
        }
        return file(declaration, compilation)
                .map(each -> compare(declaration, new SchemaFile(each), comparison))
                .orElse(List.of());
    }

    /** Returns the file above the class output, for a source outside that module that no other file covers. */
    private Optional<SchemaFile> fileOfExternalSource(Declaration declaration, Compilation compilation) {
        var type = declaration.origin().element();
        var filer = environment.getFiler();
        if (named.isPresent()
                || ModuleFolder.of(compilation, type, filer)
                        .flatMap(SchemaGate::fileIn)
                        .isPresent()) {
            return Optional.empty();
        }
        return ModuleFolder.ofExternalSource(compilation, type, filer)
                .filter(each -> !each.isTest())
                .flatMap(SchemaGate::fileIn);
    }

    private static Optional<SchemaFile> fileIn(ModuleFolder module) {
        return Optional.of(new SchemaFile(module.path().resolve(FILE))).filter(SchemaFile::exists);
    }

    private Optional<Path> file(Declaration declaration, Compilation compilation) {
        if (named.isPresent()) {
            return named;
        }
        var module = ModuleFolder.of(compilation, declaration.origin().element(), environment.getFiler());
        var file = module.map(each -> each.path().resolve(FILE));
        boolean isTest = module.filter(ModuleFolder::isTest).isPresent();
        boolean exists = file.filter(each -> new SchemaFile(each).exists()).isPresent();
        if (isUpdating && isTest && exists) {
            addRemark(Kind.NOTE, "test sources are not added to " + FILE + " unless -A" + FILE + "=PATH names it");
        } else if (isUpdating && !isTest && !exists) {
            addRemark(
                    Kind.WARNING,
                    "-A" + UPDATE + " has no effect and schema changes are not checked, because "
                            + file.map(each -> each + " doesn't exist. Create it as an empty file")
                                    .orElse("no folder above the sources contains " + FILE
                                            + ". Create it as an empty file in the module's folder")
                            + ", or pass -A" + FILE + "=PATH");
        }
        return exists && !isTest ? file : Optional.empty();
    }

    private List<Violation> compare(Declaration declaration, SchemaFile file, Comparison comparison) {
        if (!baselines.containsKey(file.path())) {
            try {
                baselines.put(file.path(), Optional.of(file.read(isUpdating)));
            } catch (SchemaException e) {
                baselines.put(file.path(), Optional.empty());
                return List.of(Violation.of(Code.UNUSABLE_SCHEMA, declaration.origin(), e.summary())
                        .help(e.help()));
            }
        }
        return baselines
                .get(file.path())
                .map(each -> comparison.with(file, each))
                .orElse(List.of());
    }

    private List<Violation> check(
            ProjectionModel projection, Compilation compilation, SchemaFile file, Baseline baseline) {
        var rule = new ProjectionRule(
                projection,
                baseline.schema(),
                new SourceDeclarationLookup(compilation),
                file.name(),
                named.isPresent());
        var incompatibilities = rule.incompatibilities();
        if (!incompatibilities.isEmpty()) {
            return incompatibilities;
        }
        if (isUpdating) {
            updates.add(file, ProjectionFacts.subject(projection), 1, ProjectionFacts.of(projection));
            return List.of();
        }
        if (!rule.isRecorded()) {
            noteUnlisted(file.name(), "projections", "renaming them");
        }
        return rule.omissions();
    }

    private List<Violation> check(ActorModel actor, Compilation compilation, SchemaFile file, Baseline baseline) {
        boolean isClustered = compilation.isClustered();
        var now = ActorFacts.of(actor, isClustered);
        if (baseline.schema().hasSubject(ActorFacts.subject(actor))) {
            described.add(ActorFacts.subject(actor));
        }
        var evolution = new Evolution(
                actor, baseline.schema(), now, isClustered, new SourceDeclarationLookup(compilation), file.name());
        var sameName = SchemaRules.classesWithSameName(evolution);
        if (!sameName.isEmpty()) {
            // Usually an older version that is kept for a test. The file describes the current one.
            if (sameName.stream().allMatch(evolution.declarations()::mayShareNames)) {
                addRemark(
                        Kind.NOTE,
                        actor.stableName() + " is not checked against " + file.name()
                                + ", because every class with that"
                                + " stable name suppresses CASTY-0209. Remove the suppression from the current one");
            }
            return List.of();
        }
        var unnoticed = new UnnoticedChangeRule(evolution);
        var converted = unnoticed.convertedDefaults();
        if (converted.isPresent()) {
            return List.of(converted.get());
        }
        unnoticed.olderDefaults().ifPresent(this::warn);
        var findings = SchemaRules.check(evolution, named.isPresent());
        if (!findings.incompatibilities().isEmpty()) {
            return isUpdating || baseline.isStrict()
                    ? findings.incompatibilitiesAndRisks()
                    : findings.incompatibilities();
        }
        if (!findings.risks().isEmpty()) {
            if (baseline.isStrict() || (isUpdating && !mayPredateTheCheck(evolution, findings))) {
                return findings.risks();
            }
            findings.risks().forEach(each -> addRemark(isUpdating ? Kind.WARNING : Kind.NOTE, tolerated(each, file)));
        }
        report(unnoticed, file);
        var unmigrated = UnmigratedMessageRule.ofNewMigrations(evolution);
        if (!unmigrated.isEmpty() && (!isUpdating || actor.defaults().version() >= 3)) {
            return unmigrated;
        }
        if (!isUpdating) {
            return omissions(evolution, findings, compilation);
        }
        // Once the file has the new version, it no longer shows which messages are older.
        var consequence = "this warning is not repeated, because " + file.name() + " now records the migration";
        unmigrated.forEach(each -> warn(each.because(consequence, "version 3 of the defaults rejects such an update")));
        if (!now.facts().isEmpty()) {
            var facts =
                    new NullMarks(evolution).marked().with(findings.waivers()).with(unnoticed.newLines());
            updates.add(file, ActorFacts.subject(actor), actor.stateVersion(), facts);
        }
        return List.of();
    }

    private void report(UnnoticedChangeRule rule, SchemaFile file) {
        rule.changedView().ifPresent(this::warn);
        if (!isUpdating && rule.unrecordedView().isPresent()) {
            noteUnlisted(file.name(), "views", "changing their methods");
        }
    }

    /**
     * Returns whether an earlier release, which didn't ask for {@code @Dropped} or {@code @Defaulted}, has accepted
     * these sources. An error could no longer save any values then.
     */
    private boolean mayPredateTheCheck(Evolution evolution, Findings findings) {
        return findings.omissions().isEmpty() && SchemaRules.areRisksWaivable(evolution, findings, named.isPresent());
    }

    private String tolerated(Violation risk, SchemaFile file) {
        return risk.code() + " is tolerated, because " + file.name() + " predates that check: " + risk.summary()
                + (isUpdating ? ". The file now records this as accepted" : "");
    }

    /** Returns what a file must list but doesn't, and adds a note about the lines that are optional. */
    private List<Violation> omissions(Evolution evolution, Findings findings, Compilation compilation) {
        if (evolution.recorded().facts().isEmpty() && wasOverlooked(evolution.actor(), compilation)) {
            findings.omissions().forEach(this::warn);
            return List.of();
        }
        if (findings.omissions().isEmpty()) {
            if (!new NullMarks(evolution).unrecorded().isEmpty()) {
                noteUnlisted(evolution.file(), "nullable Kotlin properties", "making them non-null");
            }
            if (!evolution
                    .current()
                    .missingIn(NullMarks.unmarked(evolution.recorded()))
                    .isEmpty()) {
                noteUnlisted(evolution.file(), "keys, routes, undo methods, messages and replies", "changing them");
            }
        }
        return findings.omissions();
    }

    /** Earlier releases found a module's file only for sources below {@code src/main}, and otherwise left it empty. */
    private boolean wasOverlooked(ActorModel actor, Compilation compilation) {
        return named.isEmpty()
                && ModuleFolder.of(compilation, actor.declaration().origin().element(), environment.getFiler())
                        .filter(each -> !each.hasStandardLayout())
                        .isPresent();
    }

    private void warn(Violation violation) {
        addRemark(Kind.WARNING, DiagnosticFormatter.of(violation));
    }

    private void noteUnlisted(String file, String parts, String change) {
        var risk = file + " does not list all " + parts + ", so " + change + " would go unnoticed";
        addRemark(Kind.NOTE, risk + ". Compile once with -A" + UPDATE + "=true");
    }

    /** Returns the kind of remark about a deleted class. */
    private static Kind missingSeverity(int defaults) {
        return defaults > Defaults.ORIGINAL ? Kind.WARNING : Kind.NOTE;
    }

    /** Classes with different defaults can cause the same remark, which is then printed once, as a warning. */
    private void addRemark(Kind kind, String text) {
        remarks.merge(text, kind, (first, second) -> first == Kind.WARNING ? first : second);
    }

    /** Called in the last round. */
    void finish(boolean hasErrors, Compilation compilation) {
        if (!hasErrors && named.isEmpty()) { // a named file may be shared with modules that the compiler can't see
            baselines.values().stream()
                    .flatMap(Optional::stream)
                    .flatMap(each -> RemovedActors.in(each.schema(), new SourceDeclarationLookup(compilation)).stream())
                    .forEach(each -> addRemark(missingSeverity(moduleDefaults.version()), each));
        }
        remarks.forEach((text, kind) -> environment.getMessager().printMessage(kind, text));
        if (!hasErrors) {
            updates.writeOnSuccess(compilation.sources());
        }
    }
}
