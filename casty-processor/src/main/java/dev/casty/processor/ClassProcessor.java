package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.ClassResult.OperationsFile;
import dev.casty.processor.generate.DiagramWriter;
import dev.casty.processor.generate.Generator;
import dev.casty.processor.generate.ProjectorWriter;
import dev.casty.processor.generate.SagaDiagramWriter;
import dev.casty.processor.generate.SagaWriter;
import dev.casty.processor.generate.codec.SharedCodecs;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.incremental.BuildTool;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.declaration.HiddenOverload;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.ActorReader;
import dev.casty.processor.read.HiddenOverloadReader;
import dev.casty.processor.read.ProjectionReader;
import dev.casty.processor.read.SagaReader;
import dev.casty.processor.read.UnionReader;
import dev.casty.processor.read.call.MissedReplyReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.LombokChanges;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.ParameterNames;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.handler.LimitReader;
import dev.casty.processor.read.type.UntrackedExceptions;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DiagnosticFormatter;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.ActorValidator;
import dev.casty.processor.validate.KotlinWarnings;
import dev.casty.processor.validate.LimitValidator;
import dev.casty.processor.validate.ProjectionValidator;
import dev.casty.processor.validate.ReservedMethodCheck;
import dev.casty.processor.validate.SagaValidator;
import dev.casty.processor.validate.actor.MissingParameterNames;
import dev.casty.processor.validate.handler.HiddenOverloads;
import dev.casty.processor.validate.operation.MissedReplyError;
import dev.casty.processor.validate.union.UnionValidator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic.Kind;

/** Reads and validates the annotated classes of one compilation, and prepares their generated files. */
final class ClassProcessor {
    /**
     * The option that prints a report: {@code state} shows how changes to each durable actor are detected, and
     * {@code diagram} prints a Mermaid diagram of all actors.
     */
    static final String PRINT = "casty.print";

    private final ProcessingEnvironment environment;
    private final BuildTool tool;
    private final Reporter reporter;
    private final ActorValidator actorValidator = new ActorValidator();
    private final UnionValidator unionValidator = new UnionValidator();
    private final ProjectionValidator projectionValidator = new ProjectionValidator();
    private final LimitValidator limitValidator = new LimitValidator();
    private final CollisionChecks collisions;
    private final SchemaGate schemaGate;
    private final DefaultsCheck defaults;
    private final SharedCodecs sharedCodecs = new SharedCodecs();

    /** The actors to include in the diagram, by name. */
    private final Map<String, ActorModel> diagramActors = new LinkedHashMap<>();

    private final Map<String, UnionModel> diagramUnions = new LinkedHashMap<>();

    ClassProcessor(ProcessingEnvironment environment, Reporter reporter) {
        this.environment = environment;
        this.reporter = reporter;
        tool = BuildTool.of(environment);
        collisions = new CollisionChecks(environment);
        schemaGate = new SchemaGate(environment);
        defaults = new DefaultsCheck(environment.getOptions());
    }

    /** Takes whether the class has already been deferred by one round. */
    ClassResult process(TypeElement type, boolean wasDeferred, Compilation compilation) {
        if (Sagas.isSaga(type)) {
            return processSaga(type, compilation);
        } else if (ActorReader.isActor(type)) {
            return processActor(type, wasDeferred, compilation);
        }
        return ProjectionReader.isProjection(type)
                ? processProjection(type, compilation)
                : processUnion(type, compilation);
    }

    private ClassResult processActor(TypeElement type, boolean wasDeferred, Compilation compilation) {
        var actor = ActorReader.read(compilation, type);
        if (!wasDeferred && LombokChanges.arePendingFor(type, compilation.elements())) {
            // Lombok may fix whatever looks wrong now, so report nothing yet.
            return resultOf(actor, false, List.of(), false);
        }
        var violations = violationsOf(type, actor, compilation);
        if (actor.resolved()) {
            warnAboutHiddenOverloads(type, compilation);
            ActorWarnings.report(compilation, type, actor, reporter);
        }
        var isValid = actor.resolved() && violations.isEmpty();
        if (isValid) {
            reportNotes(type, actor, compilation);
            sharedCodecs.add(actor, (stored, codec) -> originOfCodec(stored, codec, compilation));
            ActorWarnings.reportForValid(compilation, type, actor, reporter);
            reporter.warn(actorValidator.warnings(actor));
        }
        // Schema violations don't affect code generation.
        var errors = isValid ? schemaGate.check(actor, defaults.isConfirmedFor(type), compilation) : violations;
        return resultOf(actor, actor.resolved(), errors, isValid);
    }

    private ClassResult resultOf(ActorModel actor, boolean isComplete, List<Violation> errors, boolean isValid) {
        Supplier<List<GeneratedFile>> files = () -> Generator.generate(actor, isValid, sharedCodecs);
        var operations = actor.operations();
        // A class that only waits for Lombok keeps this file too, because ECJ would forget one that nothing has missed.
        boolean isAwaited = operations.isResolved()
                && (isComplete || !actor.resolved())
                && errors.stream().noneMatch(each -> each.code() == Code.HIDDEN_OVERLOAD);
        return new ClassResult(
                actor.declaration(),
                isComplete,
                errors,
                files,
                files,
                Generator.operations(actor)
                        .map(each -> new OperationsFile(operations.type().name(), each, isAwaited)));
    }

    /** Missing parameter names come alone, because they would cause misleading errors about fields. */
    private List<Violation> violationsOf(TypeElement type, ActorModel actor, Compilation compilation) {
        if (actor.durability() instanceof Durable && ParameterNames.areMissingIn(compilation, type)) {
            return List.of(MissingParameterNames.in(actor.declaration()));
        }
        if (ParameterNames.areMissingInOperationsOf(compilation, type)) {
            return List.of(MissingParameterNames.inOperationsOf(actor.declaration()));
        }
        return Stream.of(
                        hiddenOverloads(type, compilation, HiddenOverload::isOperation),
                        DefaultsCheck.checkElement(type, actor.declaration()),
                        actorValidator.validate(actor),
                        collisions.add(actor, compilation),
                        limitValidator.validate(actor),
                        missedReplies(type, actor, compilation))
                .flatMap(List::stream)
                .toList();
    }

    /** Only a warning, because a program that never needs the method works. A hidden operation is an error. */
    private void warnAboutHiddenOverloads(TypeElement type, Compilation compilation) {
        if (Sagas.behind(type).isEmpty()) { // otherwise the saga has had the warning
            reporter.warn(hiddenOverloads(type, compilation, each -> !each.isOperation()));
        }
    }

    private static List<Violation> hiddenOverloads(
            TypeElement type, Compilation compilation, Predicate<HiddenOverload> condition) {
        return new HiddenOverloadReader(compilation, type)
                .read().stream()
                        .filter(condition)
                        .map(HiddenOverloads::describe)
                        .toList();
    }

    private static List<Violation> missedReplies(TypeElement type, ActorModel actor, Compilation compilation) {
        return actor.resolved()
                ? new MissedReplyReader(compilation, type, actor)
                        .read().stream()
                                .map(each -> MissedReplyError.of(each, actor))
                                .toList()
                : List.of();
    }

    private static boolean storesOrSends(ActorModel actor, Compilation compilation) {
        return actor.durability() instanceof Durable || compilation.isClustered();
    }

    private ClassResult processProjection(TypeElement type, Compilation compilation) {
        var projection = ProjectionReader.read(compilation, type);
        if (projection.resolved()) {
            warnAboutHiddenOverloads(type, compilation);
        }
        var violations = projection.resolved() ? projectionValidator.validate(projection) : List.<Violation>of();
        var isValid = projection.resolved() && violations.isEmpty();
        if (isValid) {
            reporter.warn(ProjectionValidator.warnings(projection));
        }
        return new ClassResult(
                projection.declaration(),
                projection.resolved(),
                isValid ? schemaGate.check(projection, compilation) : violations,
                () -> isValid ? List.of(ProjectorWriter.write(projection)) : List.of());
    }

    private ClassResult processUnion(TypeElement type, Compilation compilation) {
        var union = UnionReader.read(compilation, type);
        diagramUnions.put(union.declaration().name().canonicalName(), union);
        return new ClassResult(
                union.declaration(), union.resolved(), unionValidator.validate(union), () -> Generator.generate(union));
    }

    private ClassResult processSaga(TypeElement type, Compilation compilation) {
        var saga = SagaReader.read(compilation, type);
        var violations = new ArrayList<Violation>();
        if (ParameterNames.areMissingIn(compilation, type)) {
            violations.add(MissingParameterNames.in(saga.declaration()));
        } else if (saga.resolved()) {
            warnAboutHiddenOverloads(type, compilation);
            violations.addAll(DefaultsCheck.checkElement(type, saga.declaration()));
            violations.addAll(SagaValidator.validate(saga));
            ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                    .flatMap(each -> LimitReader.read(each, Origin.of(each)).stream())
                    .forEach(each -> violations.addAll(limitValidator.validate(each)));
        }
        boolean isValid = saga.resolved() && violations.isEmpty();
        new ReservedMethodCheck(saga).notes().forEach(reporter::note);
        if (isValid && prints("diagram")) {
            note(SagaDiagramWriter.write(saga));
        }
        return new ClassResult(
                saga.declaration(),
                saga.resolved(),
                violations,
                () -> isValid ? List.of(SagaWriter.write(saga)) : SagaWriter.placeholders(saga),
                () -> SagaWriter.placeholders(saga),
                Optional.empty());
    }

    /**
     * Eclipse's builder deletes a generated file without processing the classes that need it again. The record of an
     * operation is itself generated, so it can't be an origin.
     */
    private Optional<Origin> originOfCodec(ClassName stored, ClassName codec, Compilation compilation) {
        return compilation
                .find(stored.canonicalName())
                .filter(each -> tool != BuildTool.ECLIPSE
                        && compilation.isSource(each)
                        && Operations.actorOf(each).isEmpty()
                        && !compilation.isHandwritten(codec, each))
                .map(Origin::of);
    }

    /** The notes have no position, because tools would show a positioned note as a problem in the class. */
    private void reportNotes(TypeElement type, ActorModel actor, Compilation compilation) {
        reporter.warn(KotlinWarnings.of(actor));
        if (compilation.isClustered() && ParameterNames.areMissingIn(compilation, type)) {
            // A note, because @SuppressWarnings is not in the class file either, and -Werror would fail the build.
            note(DiagnosticFormatter.of(MissingParameterNames.inCluster(actor.declaration())));
        }
        Generator.hints(actor).forEach(this::note);
        if (tool.isIncremental() && storesOrSends(actor, compilation)) {
            noteUntracked(actor, UntrackedExceptions.of(compilation, type, actor));
        }
        diagramActors.put(actor.name().canonicalName(), actor);
        if (prints("state")) {
            Generator.state(actor).ifPresent(this::note);
        }
    }

    private void noteUntracked(ActorModel actor, List<ClassName> exceptions) {
        if (!exceptions.isEmpty()) {
            note(actor.label() + " can serialize "
                    + NameList.format(
                            exceptions.stream().map(ClassName::simpleName).toList())
                    + " only because of classes whose changes an incremental build may miss. Declare the exceptions"
                    + " that callers catch with `throws` on a handler, or in @Actor(refusals = ...), so that every"
                    + " build includes them");
        }
    }

    /** Called in the last round. */
    void finish(boolean hasErrors, Compilation compilation) {
        // An earlier error would end processing before the ref of a saga exists, and cause follow-up errors.
        var wrongOption = defaults.checkOption();
        wrongOption.ifPresent(each -> environment.getMessager().printMessage(Kind.ERROR, each));
        schemaGate.finish(hasErrors || wrongOption.isPresent(), compilation);
        if (prints("diagram")) {
            note(DiagramWriter.write(diagramActors.values(), diagramUnions.values()));
        }
    }

    private boolean prints(String what) {
        return what.equals(environment.getOptions().get(PRINT));
    }

    private void note(String text) {
        environment.getMessager().printMessage(Kind.NOTE, text);
    }
}
