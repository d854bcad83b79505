package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.model.ExceptionModel.LateRefusal;
import dev.casty.processor.model.ExceptionModel.Refusal;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.read.call.OperationCalls;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.source.RefusalPaths;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Finds the handlers and steps that throw a declared refusal after a change that the runtime doesn't roll back. */
public final class LateRefusalReader {
    private final Compilation compilation;
    private final TypeElement type;
    private final ActorModel actor;
    private final Map<TypeElement, Tokens> files = new HashMap<>();

    private LateRefusalReader(Compilation compilation, TypeElement type, ActorModel actor) {
        this.compilation = compilation;
        this.type = type;
        this.actor = actor;
    }

    /** Returns at most one finding for each method. */
    public static List<LateRefusal> read(Compilation compilation, TypeElement type, ActorModel actor) {
        return actor.refusals().isEmpty() ? List.of() : new LateRefusalReader(compilation, type, actor).read();
    }

    private List<LateRefusal> read() {
        var subject = subject();
        var methods = new ClassSource(
                        compilation.names().sourceFiles(),
                        this::tokensOf,
                        TypeHierarchy.of(type).classes(),
                        List.of())
                .methods(List.of());
        return Stream.concat(
                        actor.allHandlers().map(Handler::method),
                        actor.steps().stream().map(each -> each.body().method()))
                .flatMap(method -> sourceOf(method)
                        .flatMap(source -> RefusalPaths.changeBeforeRefusal(source, methods, subject))
                        .map(change -> new LateRefusal(
                                method.name(), change, actor.durability() instanceof Durable, method.origin()))
                        .stream())
                .distinct()
                .toList();
    }

    private Tokens tokensOf(TypeElement owner) {
        return files.computeIfAbsent(
                Declarations.topLevel(owner), each -> OperationCalls.rewriteCertain(compilation, each));
    }

    private RefusalPaths.Subject subject() {
        if (!(actor.durability() instanceof Durable durable)) {
            return new RefusalPaths.Subject(refusals(), fields(name -> true), List.of(), true);
        }
        var lasting = actor.derivedFields()
                .filter(each -> !each.isPersisted())
                .map(Field::name)
                .toList();
        var restored = durable.fields().stream()
                .filter(Field::isPersisted)
                .map(Field::name)
                .toList();
        return new RefusalPaths.Subject(refusals(), fields(lasting::contains), fields(restored::contains), false);
    }

    /** Returns the simple names of the declared refusals and of their known subclasses. */
    private Set<String> refusals() {
        var declared = actor.refusals().stream().map(Refusal::name).toList();
        var subclasses = actor.exceptions().stream().map(ExceptionModel::name).filter(name -> {
            var thrown = compilation.elements().getTypeElement(name.canonicalName());
            return thrown != null && declared.stream().anyMatch(TypeHierarchy.of(thrown)::contains);
        });
        return Stream.concat(declared.stream(), subclasses)
                .map(ClassName::simpleName)
                .collect(Collectors.toSet());
    }

    private List<FieldUses> fields(Predicate<String> isSelected) {
        return TypeHierarchy.of(type)
                .instanceFields()
                .map(each -> new FieldUses(
                        each.getSimpleName().toString(),
                        UnpersistedChangeReader.shape(compilation, each.asType())
                                .orElse(FieldUses.Shape.RECORD)))
                .filter(each -> isSelected.test(each.name()))
                .toList();
    }

    /** Overloads are told apart by their order, which is the same in the source and among the class's elements. */
    private Optional<SourceMember> sourceOf(Method method) {
        if (!(method.origin().element() instanceof ExecutableElement element
                && element.getEnclosingElement() instanceof TypeElement owner)) {
            return Optional.empty();
        }
        var overloads = ElementFilter.methodsIn(owner.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(method.name()))
                .toList();
        var file = tokensOf(owner);
        var sources = SourceMember.ofClass(file, ClassName.get(owner).simpleNames()).stream()
                .filter(each -> each.isMethod() && each.name().equals(method.name()))
                .toList();
        return IntStream.range(0, sources.size() == overloads.size() ? sources.size() : 0)
                .filter(at -> overloads.get(at).equals(element))
                .mapToObj(sources::get)
                .findFirst();
    }
}
