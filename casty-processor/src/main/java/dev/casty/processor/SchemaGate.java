package dev.casty.processor;

import dev.casty.processor.evolution.ChangedBehaviorRule;
import dev.casty.processor.evolution.ChangedViewRule;
import dev.casty.processor.evolution.Evolution;
import dev.casty.processor.evolution.Findings;
import dev.casty.processor.evolution.NullMarks;
import dev.casty.processor.evolution.ProjectionRule;
import dev.casty.processor.evolution.RemovedActors;
import dev.casty.processor.evolution.SchemaRules;
import dev.casty.processor.evolution.UnmigratedMessageRule;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.read.ModuleFolder;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DiagnosticFormatter;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.ActorFacts;
import dev.casty.processor.schema.ProjectionFacts;
import dev.casty.processor.schema.Schema;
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
    private final SchemaUpdates updates;

    /** The contents of each file; empty if it is unusable, which is reported once. */
    private final Map<Path, Optional<Schema>> baselines = new HashMap<>();

    /** Printed in the last round, because with {@code -Werror} a warning would end processing early. */
    private final Map<String, Kind> remarks = new LinkedHashMap<>();

    /** The actors that a file has facts about. */
    private final Set<String> described = new HashSet<>();

    /** The check of one class against the file that covers it. */
    private interface Comparison {
        List<Violation> with(SchemaFile file, Schema baseline);
    }

    SchemaGate(ProcessingEnvironment environment) {
        this.environment = environment;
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

    /**
     * Returns the actor's incompatibilities with earlier versions, or else what the file is missing.
     *
     * @param hasConfirmedDefaults see {@link DefaultsCheck#isConfirmedFor}
     */
    List<Violation> check(ActorModel actor, boolean hasConfirmedDefaults, Compilation compilation) {
        var violations = check(
                actor.declaration(),
                compilation,
                (file, baseline) -> check(actor, hasConfirmedDefaults, compilation, file, baseline));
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
            // Nothing in the source shows that a parameter's name is stored, so this is more than a note.
            addRemark(
                    Kind.WARNING,
                    prefix + "renaming an operation or a parameter would silently lose its stored values, because "
                            + cause.orElse("there is no " + FILE + ". Create it as an empty file in the module's folder"
                                    + update));
        } else {
            cause.ifPresent(each -> addRemark(
                    Kind.NOTE,
                    prefix + "changes that make stored states unreadable are not detected, because " + each));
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
            ProjectionModel projection, Compilation compilation, SchemaFile file, Schema baseline) {
        var rule = new ProjectionRule(
                projection, baseline, new SourceDeclarationLookup(compilation), file.name(), named.isPresent());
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

    private List<Violation> check(
            ActorModel actor, boolean hasConfirmedDefaults, Compilation compilation, SchemaFile file, Schema baseline) {
        boolean isClustered = compilation.isClustered();
        var now = ActorFacts.of(actor, isClustered);
        if (baseline.hasSubject(ActorFacts.subject(actor))) {
            described.add(ActorFacts.subject(actor));
        }
        var evolution =
                new Evolution(actor, baseline, now, isClustered, new SourceDeclarationLookup(compilation), file.name());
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
        var changedBehavior = new ChangedBehaviorRule(evolution).check().filter(_ -> !hasConfirmedDefaults);
        if (changedBehavior.isPresent() && !isUpdating) {
            return List.of(changedBehavior.get());
        }
        changedBehavior.ifPresent(this::warn);
        return checkChanges(evolution, file);
    }

    private List<Violation> checkChanges(Evolution evolution, SchemaFile file) {
        var findings = SchemaRules.check(evolution, named.isPresent());
        var errors = findings.incompatibilitiesAndRisks();
        if (!errors.isEmpty()) {
            return errors;
        }
        var views = new ChangedViewRule(evolution);
        views.changedView().ifPresent(this::warn);
        if (!isUpdating && views.unrecordedView().isPresent()) {
            noteUnlisted(file.name(), "views", "changing their methods");
        }
        var unmigrated = UnmigratedMessageRule.ofNewMigrations(evolution);
        if (!unmigrated.isEmpty()) {
            return unmigrated; // also in an update, after which the file wouldn't show which messages are older
        }
        if (!isUpdating) {
            return omissions(evolution, findings);
        }
        if (!evolution.current().facts().isEmpty()) {
            var facts = new NullMarks(evolution)
                    .marked()
                    .with(views.unrecordedView().stream().toList())
                    .with(new ChangedBehaviorRule(evolution).line().stream().toList());
            updates.add(file, evolution.subject(), evolution.actor().stateVersion(), facts);
        }
        return List.of();
    }

    /** Returns what a file must list but doesn't, and adds a note about the lines that are optional. */
    private List<Violation> omissions(Evolution evolution, Findings findings) {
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

    private void warn(Violation violation) {
        addRemark(Kind.WARNING, DiagnosticFormatter.of(violation));
    }

    private void noteUnlisted(String file, String parts, String change) {
        var risk = file + " does not list all " + parts + ", so " + change + " would go unnoticed";
        addRemark(Kind.NOTE, risk + ". Compile once with -A" + UPDATE + "=true");
    }

    private void addRemark(Kind kind, String text) {
        remarks.put(text, kind);
    }

    /** Called in the last round. */
    void finish(boolean hasErrors, Compilation compilation) {
        if (!hasErrors && named.isEmpty()) { // a named file may be shared with modules that the compiler can't see
            baselines.values().stream()
                    .flatMap(Optional::stream)
                    .flatMap(each -> RemovedActors.in(each, new SourceDeclarationLookup(compilation)).stream())
                    .forEach(each -> addRemark(Kind.WARNING, each));
        }
        remarks.forEach((text, kind) -> environment.getMessager().printMessage(kind, text));
        if (!hasErrors) {
            updates.writeOnSuccess(compilation.sources());
        }
    }
}
