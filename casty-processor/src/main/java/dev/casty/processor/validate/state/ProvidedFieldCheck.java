package dev.casty.processor.validate.state;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Detects persisted fields that hold an injected dependency, which would be stale after a restart and wrong on another
 * node. A field counts if it has the type of a {@code @Provided} parameter and, for JDK value and container types, also
 * its name.
 */
record ProvidedFieldCheck(ActorModel actor, List<String> fieldNames) {

    /** Returns the error for a persisted field, if any. */
    Optional<Violation> check(Field field) {
        return field.isDeclaredState()
                ? Optional.empty()
                : actor.providedParameters()
                        .filter(each -> holds(field, each))
                        .map(each -> each.parameter().name())
                        .min(Comparator.comparing((String each) -> !each.equals(field.name()))
                                .thenComparing(fieldNames::contains))
                        .map(each -> provided(field, each));
    }

    private static boolean holds(Field field, ProvidedParameter provision) {
        var type = field.type();
        return type.equals(provision.parameter().type())
                && (field.name().equals(provision.parameter().name()) || !isValue(field));
    }

    private static boolean isValue(Field field) {
        return !(TypeNames.erased(field.type()) instanceof ClassName type)
                || JdkTypes.isValue(type)
                || JdkTypes.isContainer(type);
    }

    private Violation provided(Field field, String parameter) {
        return Violation.of(
                        Code.PROVIDED_STATE,
                        field.origin(),
                        field.name() + " would be persisted, but it holds an injected dependency")
                .because("the constructor parameter " + parameter + " is @Provided")
                .help(
                        advice(field, parameter),
                        "if it is mutable state of the actor, annotate it with @SuppressWarnings(\"CASTY-0211\")");
    }

    private String advice(Field field, String parameter) {
        if (field.name().equals(parameter)) {
            return "make it final, so that it is set by the constructor and not persisted;";
        }
        return fieldNames.contains(parameter)
                ? "use " + parameter + " instead, or make it final and set it from a new @Provided parameter named "
                        + field.name() + ";"
                : "make it final and rename it to " + parameter + ", so that it is not persisted;";
    }
}
