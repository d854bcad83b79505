package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.generate.Generator;
import dev.casty.processor.incremental.BuildTool;
import dev.casty.processor.incremental.IncrementalBuild;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.HostingReader;
import dev.casty.processor.read.MisplacedAnnotationReader;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.source.BuildFolders;
import dev.casty.processor.read.source.InputLog.Extent;
import dev.casty.processor.read.source.SourceFiles;
import dev.casty.processor.read.source.SourceLocator;
import dev.casty.processor.report.Bookmark;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.validate.PlacementValidator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Decides in which annotation processing round the files and errors of each annotated class appear.
 *
 * <p>A class that refers to an unresolved type is deferred by one round, because another processor may generate the
 * type. If none does, the compiler reports the error and the parts that don't depend on the type are still generated. A
 * class that Lombok is about to modify is deferred too.
 *
 * <p>The actor of a saga and the records of operations are types that this processor generates and then reads. A round
 * that generates one may therefore defer a class again.
 */
final class RoundProcessor {
    private final ProcessingEnvironment environment;
    private final IncrementalBuild build;
    private final SourceFiles files;
    private final GeneratedNames names;
    private final Reporter reporter;
    private final PlacementValidator placementValidator = new PlacementValidator();
    private final ClassProcessor classes;
    private final RoundOutput output;

    /** The top-level classes of all rounds. They are kept by name because elements are recreated in each round. */
    private final Set<String> sources = new LinkedHashSet<>();

    /** The classes that were read for each annotated one, by its name. */
    private final Map<String, Map<ClassName, Extent>> inputs = new HashMap<>();

    /** The interfaces of operations that have been passed to the output. */
    private final Set<ClassName> generatedOperations = new HashSet<>();

    /** Those of them that have been written, and that the compiler sees from the following round on. */
    private final Set<ClassName> writtenOperations = new HashSet<>();

    /** The codes of the errors in all rounds. */
    private final Set<Code> errorCodes = new HashSet<>();

    /** The names of the classes that were deferred to this round. */
    private Set<String> deferred = new LinkedHashSet<>();

    /**
     * The actors of sagas that the previous round has generated again. Eclipse doesn't present one to this round if it has
     * also been compiling the earlier version.
     */
    private List<String> replaced = List.of();

    RoundProcessor(ProcessingEnvironment environment, IncrementalBuild build) {
        this.environment = environment;
        this.build = build;
        var elements = environment.getElementUtils();
        files = new SourceFiles(elements, new SourceLocator(elements, new BuildFolders(environment.getFiler())));
        names = new GeneratedNames(files);
        output = new RoundOutput(environment, build);
        reporter = new Reporter(environment.getMessager());
        classes = new ClassProcessor(environment, reporter);
    }

    /**
     * Processes one round.
     *
     * @param present the annotations that occur in the round
     */
    void processRound(Set<? extends TypeElement> present, RoundEnvironment round) {
        var roots = ElementFilter.typesIn(round.getRootElements());
        for (var each : roots) {
            sources.add(each.getQualifiedName().toString());
            files.locator().addRoot(each);
        }
        names.markCurrent(writtenOperations);
        var annotated = annotatedClasses(round);
        var compilation = new Compilation(environment.getElementUtils(), environment.getTypeUtils(), names, sources);
        output.beginRound();
        output.write(null, () -> build.beginRound(roots, compilation));

        var misplaced =
                placementValidator.validate(MisplacedAnnotationReader.read(compilation.elements(), present, round));
        var results = annotated.stream().map(each -> process(each, compilation)).toList();
        boolean hasErrors = reporter.hasHeldErrors()
                || !misplaced.isEmpty()
                || results.stream().anyMatch(each -> !each.violations().isEmpty());
        Stream.concat(
                        misplaced.stream(),
                        results.stream().filter(ClassResult::complete).flatMap(each -> each.violations().stream()))
                .forEach(each -> errorCodes.add(each.code()));
        // After an error javac runs no further round. Eclipse does, and keeps the files for the next build.
        boolean stopsAtError = build.tool() != BuildTool.ECLIPSE;
        boolean holdsErrors =
                stopsAtError && !round.processingOver() && (mayAwaitOperations(results) || hasOnlyChangedBehavior());
        if (holdsErrors) {
            reporter.holdErrors(this::bookmark);
        } else {
            reporter.releaseErrors();
        }
        reporter.placeWith(UnaryOperator.identity());
        reporter.print(misplaced);
        finish(results, hasErrors && stopsAtError && !holdsErrors, compilation);
        if (round.processingOver()) {
            classes.finish(round.errorRaised() || hasErrors, compilation);
        }
    }

    /** Returns whether the records that this round generates may complete a class, whose errors would otherwise be hidden. */
    private boolean mayAwaitOperations(List<ClassResult> results) {
        return results.stream().anyMatch(each -> !each.complete())
                && results.stream().anyMatch(this::hasNewOperations);
    }

    /**
     * Returns whether the only errors so far are CASTY-0234, which a saga gets in a later round. They must all appear
     * together, because one update of the schema confirms them all.
     */
    private boolean hasOnlyChangedBehavior() {
        return errorCodes.equals(Set.of(Code.CHANGED_BEHAVIOR));
    }

    /** ECJ keeps the positions of the old elements, and has none for new parameters. */
    private Supplier<Origin> bookmark(Origin origin) {
        return build.tool() == BuildTool.ECJ ? () -> origin : new Bookmark(origin, environment.getElementUtils())::find;
    }

    private boolean hasNewOperations(ClassResult result) {
        return result.operations()
                .filter(each -> each.isComplete() && !generatedOperations.contains(each.name()))
                .isPresent();
    }

    /** Returns the classes to process in this round, and registers the names that they generate. */
    private List<TypeElement> annotatedClasses(RoundEnvironment round) {
        var sagas = annotated(round, "dev.casty.annotation.Saga");
        // Eclipse compiles the earlier actor of a saga together with the saga, which is about to replace it.
        var actors = annotated(round, "dev.casty.annotation.Actor").stream()
                .filter(each -> Sagas.behind(each).filter(sagas::contains).isEmpty())
                .toList();
        var unions = annotated(round, "dev.casty.annotation.Union");
        sagas.forEach(names::addActor);
        actors.forEach(names::addActor);
        actors.stream()
                .filter(each ->
                        !Operations.in(environment.getElementUtils(), each).isEmpty())
                .forEach(names::addOperations);
        actors.stream()
                .filter(each -> Annotations.has(each, HostingReader.POOL))
                .forEach(names::addPool);
        unions.forEach(names::addUnion);
        return Stream.of(
                        deferred.stream().flatMap(this::find),
                        replaced.stream().flatMap(this::find),
                        sagas.stream(),
                        actors.stream(),
                        unions.stream(),
                        annotated(round, "dev.casty.annotation.Projection").stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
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

    private ClassResult process(TypeElement type, Compilation compilation) {
        reporter.placeWith(placementFor(type, compilation));
        files.inputs().take();
        var result = classes.process(type, deferred.contains(Compilation.qualifiedName(type)), compilation);
        inputs.put(result.name(), files.inputs().take());
        return result;
    }

    /**
     * Eclipse keeps a diagnostic until it compiles that file again, and drops it then. It therefore belongs in the file
     * whose compilation has caused it.
     */
    private UnaryOperator<Origin> placementFor(TypeElement type, Compilation compilation) {
        if (build.tool() != BuildTool.ECLIPSE) {
            return UnaryOperator.identity();
        }
        var owner = Sagas.behind(type).filter(compilation::isSource).orElse(type);
        return origin -> files.locationOf(origin.element()).equals(files.locationOf(owner)) ? origin : Origin.of(owner);
    }

    /** Nothing may be deferred if this round is the last. */
    private void finish(List<ClassResult> results, boolean isLast, Compilation compilation) {
        var before = deferred;
        deferred = new LinkedHashSet<>();
        var sagas = results.stream()
                .filter(each -> !isLast && each.complete() && Sagas.isSaga(each.type()))
                .toList();
        replaced = sagas.stream()
                .filter(each ->
                        build.tool() == BuildTool.ECLIPSE && each.violations().isEmpty())
                .map(each -> Sagas.actorName(each.type()).canonicalName())
                .filter(each -> compilation.find(each).isPresent())
                .toList();
        sagas.stream()
                .findFirst()
                .ifPresent(each ->
                        output.beforeSaga(each.declaration(), Sagas.actorName(each.type()), !replaced.isEmpty()));
        var withOperations = results.stream().filter(this::hasNewOperations).toList();
        withOperations.forEach(this::emitOperations);
        boolean addsTypes = !withOperations.isEmpty() || !sagas.isEmpty() || output.isDelayed();
        for (var each : results) {
            if (each.complete() || isLast || (before.contains(each.name()) && !addsTypes)) {
                emit(each, isLast, compilation);
            } else {
                deferred.add(each.name());
            }
        }
        if (deferred.size() == results.size() && !addsTypes) {
            results.stream()
                    .findFirst()
                    .ifPresent(each -> output.write(Generator.pending(each.declaration()), each.declaration()));
        }
    }

    private void emit(ClassResult result, boolean isLast, Compilation compilation) {
        reporter.placeWith(placementFor(result.type(), compilation));
        reporter.print(result.violations());
        emitOperations(result);
        (isLast ? result.filesAfterError() : result.files())
                .get()
                .forEach(file -> output.write(file, result.declaration()));
        var read = inputs.getOrDefault(result.name(), Map.of());
        boolean isComplete = result.complete() && result.violations().isEmpty();
        output.write(result.type(), () -> build.dependOn(result.type(), read, isComplete, compilation));
    }

    private void emitOperations(ClassResult result) {
        result.operations().filter(each -> generatedOperations.add(each.name())).ifPresent(each -> {
            output.write(each.file(), result.declaration());
            output.write(null, () -> writtenOperations.add(each.name()));
        });
    }
}
