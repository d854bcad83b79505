package dev.casty.processor.read.element;

import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.read.metadata.ClassMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.Elements;

/** Reads what Kotlin declares about the arguments of an actor's operations, which the generated records don't show. */
public record KotlinArguments(Elements elements, TypeElement actor) {
    /** Returns the strictest declaration of an argument, because a call may reach any behavior. */
    public Nullability nullability(VariableElement argument) {
        if (argument.asType().getKind().isPrimitive()) {
            return Nullability.UNKNOWN;
        }
        return declarations(argument)
                .map(each -> KotlinClass.nullability(each.type(), false))
                .reduce((first, next) -> next.rejectsNull() && !first.rejectsNull() ? next : first)
                .orElse(Nullability.UNKNOWN);
    }

    /** Returns whether a call without the argument would throw, or would silently get zero instead of a default value. */
    public boolean needsValue(VariableElement argument) {
        return argument.asType().getKind().isPrimitive()
                ? declarations(argument).anyMatch(ClassMetadata.Parameter::hasDefault)
                : nullability(argument).rejectsNull();
    }

    /** Returns the parameter itself, followed by its counterparts in the behaviors. */
    private Stream<ClassMetadata.Parameter> declarations(VariableElement argument) {
        if (!(argument.getEnclosingElement() instanceof ExecutableElement operation)) {
            return Stream.empty();
        }
        var repeated = NestedBehaviors.of(actor).stream()
                .flatMap(each -> Operations.in(elements, each).stream())
                .filter(each -> each.getSimpleName().contentEquals(operation.getSimpleName()));
        return Stream.concat(Stream.of(operation), repeated)
                .flatMap(each -> functionOf(each).stream())
                .flatMap(each -> each.parameters().stream())
                .filter(each -> argument.getSimpleName().contentEquals(each.name()));
    }

    /** Returns the Kotlin function behind a method. The parameter names distinguish it from its overloads. */
    private static Optional<ClassMetadata.Function> functionOf(ExecutableElement method) {
        if (!(method.getEnclosingElement() instanceof TypeElement holder)) {
            return Optional.empty();
        }
        List<String> names = method.getParameters().stream()
                .map(each -> each.getSimpleName().toString())
                .toList();
        return KotlinClass.of(holder).stream()
                .flatMap(each -> each.metadata().functions().stream())
                .filter(each -> method.getSimpleName().contentEquals(each.jvmName()))
                .filter(each -> each.parameterNames().equals(names))
                .findFirst();
    }
}
