package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KotlinProblem;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that {@code @Provided} parameters have concrete types, and that constructors remain distinct without them. */
public final class ProvidedParameterRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var usable = actor.usableConstructors();
        return Stream.concat(
                usable.stream()
                        .flatMap(each -> each.providedParameters().stream())
                        .filter(each -> !each.isProvidable())
                        .map(each -> unprovidable(each, actor)),
                explained(sameSpecs(usable, actor), actor).stream());
    }

    /** Kotlin generates overloads for default values, and the user can't change those constructors. */
    private static List<Violation> explained(List<Violation> clashes, ActorModel actor) {
        var defaults = actor.kotlinProblems().stream()
                .filter(each -> each.kind() == KotlinProblem.Kind.PROVIDED_DEFAULT)
                .map(each -> unusedDefault(Code.SAME_SPEC, each))
                .toList();
        return clashes.isEmpty() || defaults.isEmpty() ? clashes : defaults;
    }

    /** Describes the default value of a {@code @Provided} parameter in Kotlin. */
    public static Violation unusedDefault(Code code, KotlinProblem problem) {
        return Violation.of(
                        code,
                        problem.origin(),
                        problem.subject() + " is @Provided, so its default value is not used as a fallback")
                .because("Casty passes the provided value; an overload that Kotlin generates without it gets none")
                .help(
                        "remove the default value;",
                        "for an optional dependency, make the type nullable and supply the fallback with ?:");
    }

    private static Violation unprovidable(ProvidedParameter provision, ActorModel actor) {
        var type = actor.formatter().label(provision.type());
        return Violation.of(
                        Code.UNPROVIDABLE,
                        provision.parameter().origin(),
                        "cannot provide " + provision.parameter().name() + ": its type " + type
                                + " depends on a type parameter")
                .help("use a concrete type, or remove @Provided");
    }

    /** Java forbids constructors with the same erasure, so any clash is caused by omitting provided parameters. */
    private static List<Violation> sameSpecs(List<Constructor> usable, ActorModel actor) {
        var violations = new ArrayList<Violation>();
        for (int i = 1; i < usable.size(); i++) {
            var later = usable.get(i);
            if (usable.subList(0, i).stream().anyMatch(later::hasSameSpecAs)) {
                violations.add(sameSpec(later, actor));
            }
        }
        return violations;
    }

    private static Violation sameSpec(Constructor constructor, ActorModel actor) {
        var formatter = actor.formatter();
        var types = constructor.arguments().stream()
                .map(each -> formatter.label(each.type()))
                .toList();
        var spec = actor.refClass().simpleName() + ".spec(" + String.join(", ", types) + ")";
        return Violation.of(
                        Code.SAME_SPEC,
                        constructor.origin(),
                        "two constructors of " + actor.label() + " would both generate " + spec)
                .because("@Provided parameters are not part of spec(...)")
                .help(
                        "make one of them private;",
                        "or merge them, and make the optional dependencies @Nullable or Optional");
    }
}
