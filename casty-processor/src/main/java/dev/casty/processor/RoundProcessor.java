package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.generate.DiagramWriter;
import dev.casty.processor.generate.Generator;
import dev.casty.processor.generate.ProjectorWriter;
import dev.casty.processor.generate.SagaDiagramWriter;
import dev.casty.processor.generate.SagaWriter;
import dev.casty.processor.generate.codec.SharedCodecs;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.ActorReader;
import dev.casty.processor.read.MisplacedAnnotationReader;
import dev.casty.processor.read.ProjectionReader;
import dev.casty.processor.read.SagaReader;
import dev.casty.processor.read.UnionReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.LombokChanges;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.handler.LimitReader;
import dev.casty.processor.read.source.SourceFiles;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.ActorValidator;
import dev.casty.processor.validate.KeyPrefixCheck;
import dev.casty.processor.validate.KotlinWarnings;
import dev.casty.processor.validate.LimitValidator;
import dev.casty.processor.validate.NameCollisionCheck;
import dev.casty.processor.validate.PlacementValidator;
import dev.casty.processor.validate.ProjectionValidator;
import dev.casty.processor.validate.SagaValidator;
import dev.casty.processor.validate.union.UnionValidator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic.Kind;

/**
 * Reads, validates and generates the actors and unions in each annotation processing round.
 *
 * <p>A class that refers to an unresolved type is deferred by one round, because another processor may generate the
 * type. If none does, the compiler reports the error and the parts that don't depend on the type are still generated. A
 * class that Lombok is about to modify is deferred too.
 */
final class RoundProcessor {
    /**
     * The option that prints a report: {@code state} shows how changes to each durable actor are detected, and
     * {@code diagram} prints a Mermaid diagram of all actors.
     */
    static final String PRINT = "casty.print";

    private final ProcessingEnvironment environment;
    private final GeneratedNames names;
    private final Reporter reporter;
    private final ActorValidator actorValidator = new ActorValidator();
    private final UnionValidator unionValidator = new UnionValidator();
    private final ProjectionValidator projectionValidator = new ProjectionValidator();
    private final LimitValidator limitValidator = new LimitValidator();
    private final PlacementValidator placementValidator = new PlacementValidator();
    private final NameCollisionCheck nameCollisions = new NameCollisionCheck();
    private final KeyPrefixCheck keyPrefixes = new KeyPrefixCheck();
    private final SchemaGate schemaGate;
    private final RoundOutput output;
    private final SharedCodecs sharedCodecs = new SharedCodecs();
    private final int defaults;

    /** The top-level classes of all rounds. They are kept by name because elements are recreated in each round. */
    private final Set<String> sources = new LinkedHashSet<>();

    /** The actors to include in the diagram, by name. */
    private final Map<String, ActorModel> diagramActors = new LinkedHashMap<>();

    private final Map<String, UnionModel> diagramUnions = new LinkedHashMap<>();

    /** The names of the classes that were deferred to this round. */
    private Set<String> deferred = new LinkedHashSet<>();

    RoundProcessor(ProcessingEnvironment environment) {
        this.environment = environment;
        this.output = new RoundOutput(environment);
        this.names = new GeneratedNames(new SourceFiles(environment.getElementUtils()));
        this.reporter = new Reporter(environment.getMessager());
        this.defaults = DefaultsOption.read(environment);
        this.schemaGate = new SchemaGate(environment, defaults);
    }

    /**
     * The outcome for one actor or union. An incomplete result may improve in the next round. The files are generated
     * after all classes have been read, because actors share codecs.
     */
    private record Result(
            Declaration declaration,
            boolean complete,
            List<Violation> violations,
            Supplier<List<GeneratedFile>> files,
            Supplier<List<GeneratedFile>> filesAfterError) {
        Result(
                Declaration declaration,
                boolean complete,
                List<Violation> violations,
                Supplier<List<GeneratedFile>> files) {
            this(declaration, complete, violations, files, files);
        }
    }

    /**
     * Processes one round.
     *
     * @param present the annotations that occur in the round
     */
    void processRound(Set<? extends TypeElement> present, RoundEnvironment round) {
        ElementFilter.typesIn(round.getRootElements())
                .forEach(each -> sources.add(each.getQualifiedName().toString()));
        var actors = annotated(round, "dev.casty.annotation.Actor");
        var unions = annotated(round, "dev.casty.annotation.Union");
        var sagas = annotated(round, "dev.casty.annotation.Saga");
        sagas.forEach(names::addActor);
        actors.forEach(names::addActor);
        unions.forEach(names::addUnion);

        var compilation =
                new Compilation(environment.getElementUtils(), environment.getTypeUtils(), names, sources, defaults);
        var misplaced =
                placementValidator.validate(MisplacedAnnotationReader.read(compilation.elements(), present, round));
        var results = Stream.of(
                        deferred.stream().flatMap(this::find),
                        sagas.stream(),
                        actors.stream(),
                        unions.stream(),
                        annotated(round, "dev.casty.annotation.Projection").stream())
                .flatMap(each -> each)
                .distinct()
                .map(each -> process(each, compilation))
                .toList();
        reporter.print(misplaced);
        boolean hasErrors = !misplaced.isEmpty()
                || results.stream().anyMatch(each -> !each.violations().isEmpty());
        finish(results, hasErrors);
        if (round.processingOver()) {
            schemaGate.finish(round.errorRaised() || hasErrors, compilation);
            if (prints("diagram")) {
                note(DiagramWriter.write(diagramActors.values(), diagramUnions.values()));
            }
        }
    }

    private boolean prints(String what) {
        return what.equals(environment.getOptions().get(PRINT));
    }

    private List<TypeElement> annotated(RoundEnvironment round, String annotation) {
        return find(annotation)
                .flatMap(each -> round.getElementsAnnotatedWith(each).stream())
                .filter(TypeElement.class::isInstance)
                .map(TypeElement.class::cast)
                .toList();
    }

    private Stream<TypeElement> find(String name) {
        return Stream.ofNullable(environment.getElementUtils().getTypeElement(name));
    }

    private Result process(TypeElement type, Compilation compilation) {
        if (Sagas.isSaga(type)) {
            return processSaga(type, compilation);
        }
        if (ActorReader.isActor(type)) {
            var actor = ActorReader.read(compilation, type);
            if (awaitsLombok(type)) {
                // Lombok may fix whatever looks wrong now, so report nothing yet.
                return new Result(
                        actor.declaration(),
                        false,
                        List.of(),
                        () -> Generator.generate(actor, false, defaults, sharedCodecs));
            }
            var violations = Stream.of(
                            actorValidator.validate(actor),
                            nameCollisions.add(actor),
                            keyPrefixes.add(actor),
                            limitValidator.validate(actor))
                    .flatMap(List::stream)
                    .toList();
            if (actor.resolved()) {
                ActorWarnings.report(compilation, type, actor, reporter);
            }
            var isValid = actor.resolved() && violations.isEmpty();
            if (isValid) {
                reportNotes(actor);
                sharedCodecs.add(actor, (stored, codec) -> originOfCodec(stored, codec, compilation));
                ActorWarnings.reportForValid(compilation, type, actor, reporter);
                reporter.warn(actorValidator.warnings(actor));
            }
            // Schema violations don't affect code generation.
            var errors = isValid ? schemaGate.check(actor, compilation) : violations;
            return new Result(
                    actor.declaration(),
                    actor.resolved(),
                    errors,
                    () -> Generator.generate(actor, isValid, defaults, sharedCodecs));
        }
        if (ProjectionReader.isProjection(type)) {
            var projection = ProjectionReader.read(compilation, type);
            var violations = projection.resolved() ? projectionValidator.validate(projection) : List.<Violation>of();
            var isValid = projection.resolved() && violations.isEmpty();
            if (isValid) {
                reporter.warn(ProjectionValidator.warnings(projection));
            }
            return new Result(
                    projection.declaration(),
                    projection.resolved(),
                    isValid ? schemaGate.check(projection, compilation) : violations,
                    () -> isValid ? List.of(ProjectorWriter.write(projection)) : List.of());
        }
        var union = UnionReader.read(compilation, type);
        diagramUnions.put(union.declaration().name().canonicalName(), union);
        return new Result(
                union.declaration(), union.resolved(), unionValidator.validate(union), () -> Generator.generate(union));
    }

    private Result processSaga(TypeElement type, Compilation compilation) {
        var saga = SagaReader.read(compilation, type);
        var violations = new ArrayList<Violation>();
        if (saga.resolved()) {
            violations.addAll(SagaValidator.validate(saga));
            ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                    .flatMap(each -> LimitReader.read(each, Origin.of(each)).stream())
                    .forEach(each -> violations.addAll(limitValidator.validate(each)));
        }
        boolean isValid = saga.resolved() && violations.isEmpty();
        if (isValid && prints("diagram")) {
            note(SagaDiagramWriter.write(saga));
        }
        return new Result(
                saga.declaration(),
                saga.resolved(),
                violations,
                () -> isValid ? List.of(SagaWriter.write(saga)) : SagaWriter.placeholders(saga),
                () -> SagaWriter.placeholders(saga));
    }

    /** Eclipse's builder deletes a generated file without processing the classes that need it again. */
    private Optional<Origin> originOfCodec(ClassName stored, ClassName codec, Compilation compilation) {
        boolean isInEclipse = environment.getClass().getName().startsWith("org.eclipse.jdt.internal.apt.");
        return find(stored.canonicalName())
                .filter(each -> !isInEclipse && compilation.isSource(each) && !compilation.isHandwritten(codec, each))
                .map(Origin::of)
                .findFirst();
    }

    private boolean awaitsLombok(TypeElement actor) {
        return !deferred.contains(actor.getQualifiedName().toString())
                && LombokChanges.arePendingFor(actor, environment.getElementUtils());
    }

    /** The notes have no position, because tools would show a positioned note as a problem in the class. */
    private void reportNotes(ActorModel actor) {
        reporter.warn(KotlinWarnings.of(actor));
        Generator.hints(actor).forEach(this::note);
        diagramActors.put(actor.name().canonicalName(), actor);
        if (prints("state")) {
            Generator.state(actor).ifPresent(this::note);
        }
    }

    private void note(String text) {
        environment.getMessager().printMessage(Kind.NOTE, text);
    }

    /** After an error the compiler runs no further round, so nothing may be deferred. */
    private void finish(List<Result> results, boolean isLast) {
        var before = deferred;
        deferred = new LinkedHashSet<>();
        output.beginRound();
        results.stream()
                .filter(each -> !isLast && each.complete())
                .map(Result::declaration)
                .filter(each -> Sagas.isSaga(each.origin().element()))
                .findFirst()
                .ifPresent(each -> output.beforeSaga(
                        each, Sagas.actorName((TypeElement) each.origin().element())));
        for (var each : results) {
            if (each.complete() || isLast || before.contains(name(each))) {
                reporter.print(each.violations());
                (isLast ? each.filesAfterError() : each.files())
                        .get()
                        .forEach(file -> output.write(file, each.declaration()));
            } else {
                deferred.add(name(each));
            }
        }
        if (deferred.size() == results.size()) {
            results.stream()
                    .findFirst()
                    .ifPresent(each -> output.write(Generator.pending(each.declaration()), each.declaration()));
        }
    }

    private static String name(Result result) {
        return result.declaration().name().canonicalName();
    }
}
