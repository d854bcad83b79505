package dev.casty.processor.validate.state;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;

/**
 * Detects persisted fields that hold an injected dependency, which would be stale after a restart and wrong on another
 * node. A field counts if it has the type of a {@code @Provided} parameter and, for JDK value and container types, also
 * its name.
 */
final class ProvidedFieldCheck {
    private final List<ProvidedParameter> provisions;

    ProvidedFieldCheck(ActorModel actor) {
        provisions = actor.constructors().stream()
                .flatMap(each -> each.providedParameters().stream())
                .toList();
    }

    /** Returns the error for a persisted field, if any. */
    Optional<Violation> check(Field field) {
        return field.isDeclaredState()
                ? Optional.empty()
                : provisions.stream()
                        .filter(each -> holds(field, each))
                        .findFirst()
                        .map(each -> provided(field, each.parameter().name()));
    }

    private static boolean holds(Field field, ProvidedParameter provision) {
        var type = field.type().withoutAnnotations();
        return type.equals(provision.parameter().type().withoutAnnotations())
                && (field.name().equals(provision.parameter().name()) || !isValue(field));
    }

    private static boolean isValue(Field field) {
        return !(TypeNames.erased(field.type()) instanceof ClassName type)
                || JdkTypes.isValue(type)
                || JdkTypes.isContainer(type);
    }

    private static Violation provided(Field field, String parameter) {
        return Violation.of(
                        Code.PROVIDED_STATE,
                        field.origin(),
                        field.name() + " would be persisted, but it holds an injected dependency")
                .because("the constructor parameter " + parameter + " is @Provided")
                .help(
                        field.name().equals(parameter)
                                ? "make it final, so that it is set by the constructor and not persisted;"
                                : "make it final and rename it to " + parameter + ", so that it is not persisted;",
                        "if it is mutable state of the actor, annotate it with @SuppressWarnings(\"CASTY-0211\")");
    }
}
