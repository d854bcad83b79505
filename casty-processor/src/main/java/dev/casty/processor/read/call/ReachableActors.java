package dev.casty.processor.read.call;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.call.SourceType.ArrayOf;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.OperationRecord;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.call.SourceType.Ref;
import dev.casty.processor.read.element.Compilation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Finds the actors whose operations a source file may call. It starts at the classes that the file names, and follows the
 * members that it names, so the result doesn't depend on which actors are compiled together.
 */
final class ReachableActors {
    /** Packages that share this many leading names belong to one application. */
    private static final int APPLICATION_DEPTH = 2;

    private final SourceTypes types;
    private final TypeElement user;
    private final Set<String> words;
    private final Set<TypeElement> classes = new HashSet<>();
    private final Set<TypeElement> actors = new HashSet<>();

    /** Searches from the file of {@code user}. */
    ReachableActors(SourceTypes types, TypeElement user) {
        this.types = types;
        this.user = user;
        var files = types.compilation().names().sourceFiles();
        words = Set.copyOf(files.tokensOf(user).list());
        files.classesNamedBy(user).forEach(each -> visit(types.ofClass(each, List.of())));
        // The compiler doesn't know the classes that are yet to be generated.
        words.stream()
                .flatMap(each -> types.compilation().names().named(each).stream())
                .filter(each -> files.mayName(user, each.name()))
                .forEach(each -> visit(types.unresolved(each.name().canonicalName(), user)));
    }

    /** Returns the actors, sorted by name. */
    List<ActorMethods> all() {
        return actors.stream()
                .sorted(Comparator.comparing(Compilation::qualifiedName))
                .map(each -> new ActorMethods(types, each))
                .toList();
    }

    List<ActorMethods> withOperations() {
        return all().stream().filter(each -> !each.operations().isEmpty()).toList();
    }

    /** Records every class that the search has read. */
    void recordInputs() {
        classes.forEach(types.compilation()::recordInput);
        actors.forEach(types.compilation()::recordInput);
    }

    private void visit(SourceType type) {
        switch (type) {
            case Declared(var element, var arguments) -> {
                arguments.forEach(this::visit);
                visitClass(element);
            }
            case ArrayOf(var component) -> visit(component);
            case Ref ref -> visitActor(ref.actor());
            case OperationRecord record -> visitActor(record.actor());
            case Other _ -> {}
        }
    }

    private void visitActor(TypeElement actor) {
        if (actors.add(actor)) {
            var methods = new ActorMethods(types, actor);
            methods.handlers().map(methods::replyOf).forEach(this::visit);
            methods.operations().stream()
                    .flatMap(each -> methods.arguments(each).stream())
                    .filter(this::isNamed)
                    .forEach(each -> visit(types.of(each)));
        }
    }

    /** Listing the members of a library's class could make the compiler miss one of its optional dependencies. */
    private void visitClass(TypeElement type) {
        boolean isRecord = type.getKind() == ElementKind.RECORD;
        if (!(isRecord || isOfApplication(type)) || !classes.add(type)) {
            return;
        }
        MemberTypes.supertypesOf(type).forEach(each -> visit(types.of(each, type, Map.of())));
        // A lambda gets the parameters of an interface's method without naming it.
        boolean isFunction = types.compilation().elements().isFunctionalInterface(type);
        type.getEnclosedElements().stream()
                .filter(each -> isNamed(each) || isFunction || (isRecord && each.getKind() == ElementKind.FIELD))
                .forEach(this::visitMember);
    }

    private void visitMember(Element member) {
        if (member instanceof ExecutableElement method) {
            visit(types.of(method.getReturnType(), method, Map.of()));
            method.getParameters().forEach(each -> visit(types.of(each)));
        } else if (member instanceof TypeElement nested) {
            visit(types.ofClass(nested, List.of()));
        } else if (member.getKind().isField()) {
            visit(types.of(member));
        }
    }

    private boolean isNamed(Element member) {
        return words.contains(member.getSimpleName().toString());
    }

    private boolean isOfApplication(TypeElement type) {
        return !Compilation.qualifiedName(type).startsWith("java.")
                && (leadingNames(type).equals(leadingNames(user))
                        || types.compilation()
                                .names()
                                .sourceFiles()
                                .locationOf(type)
                                .isPresent());
    }

    private static List<String> leadingNames(TypeElement type) {
        return Arrays.stream(ClassName.get(type).packageName().split("\\.", -1))
                .limit(APPLICATION_DEPTH)
                .toList();
    }
}
