package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.SourceFiles;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;

/**
 * Finds the exceptions that the code behind an actor's handlers may throw, such as its value classes and services. It
 * starts at the actor's source files, and follows the classes that each file names. It stops at other actors, which
 * register their own exceptions, and at generated code.
 *
 * <p>Another module of the application has no sources, and neither has most of an incremental build. For such a class,
 * all exceptions of its package are candidates.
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

    private ReachableExceptions(Compilation compilation, TypeElement actor) {
        this.compilation = compilation;
        this.actor = actor;
        files = compilation.names().sourceFiles();
    }

    static List<TypeElement> of(Compilation compilation, TypeElement actor, TypeHierarchy hierarchy) {
        var search = new ReachableExceptions(compilation, actor);
        hierarchy.classes().forEach(each -> search.add(topLevel(each)));
        while (!search.pending.isEmpty()) {
            search.visit(search.pending.remove());
        }
        return search.found.stream().filter(each -> !search.isAuxiliary(each)).toList();
    }

    private void add(TypeElement type) {
        if (seen.add(type) && !isGenerated(type)) {
            pending.add(type);
        }
    }

    private void visit(TypeElement type) {
        if (files.locationOf(type).isPresent()) {
            addExceptions(Declarations.withNested(type));
            found.addAll(new ThrowStatements(compilation.elements(), files).in(type));
            files.classesNamedBy(type).stream()
                    .filter(each -> !Annotations.has(each, KnownTypes.ACTOR) && !Sagas.isSaga(each))
                    .forEach(this::add);
        } else if (isOfApplication(type) && seen.add(KotlinClass.packageOf(type))) {
            addExceptions(Declarations.classesIn(KotlinClass.packageOf(type)));
        }
    }

    private void addExceptions(Stream<TypeElement> classes) {
        classes.filter(each -> TypeHierarchy.of(each).contains(KnownTypes.THROWABLE))
                .forEach(found::add);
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

    /** Generated code that used a class from a file with another name would cause a lint warning. */
    private boolean isAuxiliary(TypeElement exception) {
        var type = topLevel(exception);
        return !type.getModifiers().contains(Modifier.PUBLIC)
                && files.locationOf(type)
                        .filter(file -> !file.toString().endsWith("/" + type.getSimpleName() + ".java"))
                        .isPresent();
    }

    private static boolean isGenerated(TypeElement type) {
        return type.getAnnotationMirrors().stream()
                .anyMatch(each ->
                        each.getAnnotationType().asElement().getSimpleName().contentEquals("Generated"));
    }

    private static TypeElement topLevel(TypeElement type) {
        return type.getNestingKind() != NestingKind.TOP_LEVEL && type.getEnclosingElement() instanceof TypeElement outer
                ? topLevel(outer)
                : type;
    }
}
