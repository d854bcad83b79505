package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.InputLog.Extent;
import dev.casty.processor.read.source.SourceFiles;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * Finds the exceptions that the code behind an actor's handlers may throw, such as its value classes and services. It
 * starts at the actor's source files, and follows the classes that each file names. It stops at other actors, which
 * register their own exceptions, and at generated code.
 *
 * <p>If the source of one of the module's classes can't be found, its class files stand in for it. For a class in another
 * module of the application, all exceptions of its package are candidates.
 */
final class ReachableExceptions {
    /** Packages that share this many leading names with the actor's belong to the application. */
    private static final int APPLICATION_DEPTH = 2;

    private final Compilation compilation;
    private final SourceFiles files;
    private final TypeElement actor;
    private final Set<Element> seen = new HashSet<>();
    private final Queue<TypeElement> pending = new ArrayDeque<>();
    private final Set<TypeElement> found = new LinkedHashSet<>();

    /** Whether to leave out the classes whose changes an incremental build may miss. */
    private final boolean isTrackedOnly;

    private ReachableExceptions(Compilation compilation, TypeElement actor, boolean isTrackedOnly) {
        this.compilation = compilation;
        this.actor = actor;
        this.isTrackedOnly = isTrackedOnly;
        files = compilation.names().sourceFiles();
    }

    static List<TypeElement> of(Compilation compilation, TypeElement actor) {
        return new ReachableExceptions(compilation, actor, false).search();
    }

    /** Returns the exceptions that an incremental build might have missed, if they had been added after the actor. */
    static List<TypeElement> untracked(Compilation compilation, TypeElement actor) {
        var tracked = new ReachableExceptions(compilation, actor, true).search();
        return of(compilation, actor).stream()
                .filter(each -> !tracked.contains(each))
                .toList();
    }

    private List<TypeElement> search() {
        TypeHierarchy.of(actor).classes().forEach(this::add);
        while (!pending.isEmpty()) {
            visit(pending.remove());
        }
        return found.stream().filter(each -> !compilation.isAuxiliary(each)).toList();
    }

    private void add(TypeElement type) {
        var topLevel = Declarations.topLevel(type);
        boolean isTracked = topLevel.equals(Declarations.topLevel(actor)) || compilation.canReferTo(topLevel, actor);
        if (seen.add(topLevel) && !isGenerated(topLevel) && (isTracked || !isTrackedOnly)) {
            pending.add(topLevel);
        }
    }

    private void visit(TypeElement type) {
        files.inputs().add(type, Extent.NAMES);
        if (files.locationOf(type).isPresent()) {
            follow(type, files.classesNamedBy(type), new ThrowStatements(compilation.elements(), files).in(type));
            return;
        }
        var compiled =
                KotlinClass.isKotlin(type) ? Optional.<List<TypeElement>>empty() : files.classesCompiledInto(type);
        if (compiled.isPresent()) {
            follow(type, compiled.get(), exceptions(compiled.get().stream()));
        } else if (!isTrackedOnly && isOfApplication(type) && seen.add(KotlinClass.packageOf(type))) {
            found.addAll(exceptions(files.classesBeside(type).flatMap(Declarations::withNested)));
        }
    }

    private void follow(TypeElement type, List<TypeElement> named, List<TypeElement> thrown) {
        found.addAll(exceptions(Declarations.withNested(type)));
        found.addAll(thrown);
        named.stream().filter(each -> !isActor(Declarations.topLevel(each))).forEach(this::add);
    }

    private static boolean isActor(TypeElement type) {
        return Annotations.has(type, KnownTypes.ACTOR) || Sagas.isSaga(type);
    }

    private static List<TypeElement> exceptions(Stream<TypeElement> classes) {
        return classes.filter(each -> TypeHierarchy.of(each).contains(KnownTypes.THROWABLE))
                .toList();
    }

    private boolean isOfApplication(TypeElement type) {
        var name = ClassName.get(type).packageName();
        var own = leadingNames(ClassName.get(actor).packageName());
        var other = leadingNames(name);
        return !name.startsWith("dev.casty")
                && other.size() >= own.size()
                && other.subList(0, own.size()).equals(own);
    }

    private static List<String> leadingNames(String packageName) {
        return Arrays.stream(packageName.split("\\.", -1))
                .limit(APPLICATION_DEPTH)
                .toList();
    }

    private static boolean isGenerated(TypeElement type) {
        return type.getAnnotationMirrors().stream()
                .anyMatch(each ->
                        each.getAnnotationType().asElement().getSimpleName().contentEquals("Generated"));
    }
}
