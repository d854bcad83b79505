package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that each handler is accessible from the actor's package, and is neither static nor generic. */
public final class HandlerModifierRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers().map(Handler::method).flatMap(method -> check(method, actor));
    }

    private static Stream<Violation> check(Method method, ActorModel actor) {
        var violations = Stream.<Violation>builder();
        if (!method.accessible()) {
            violations.add(inaccessible(method, actor));
        }
        if (method.isStatic()) {
            violations.add(isStatic(method));
        }
        if (!method.typeParameters().isEmpty()) {
            violations.add(generic(method));
        }
        return violations.build();
    }

    private static Violation inaccessible(Method method, ActorModel actor) {
        if (method.visibility() == Visibility.PRIVATE) {
            return Violation.about(Code.PRIVATE_HANDLER, method, "is private, so generated code cannot call it")
                    .help("remove private; callers only have a "
                            + actor.refClass().simpleName() + ", so they still cannot call it");
        }
        return Violation.about(
                        Code.PRIVATE_HANDLER,
                        method,
                        "cannot be called from the package " + actor.name().packageName())
                .because("the calling code is generated in the package of " + actor.label())
                .help("make the handler public");
    }

    private static Violation isStatic(Method method) {
        return Violation.about(Code.STATIC_HANDLER, method, "is static, but a handler must be an instance method")
                .help("remove static");
    }

    private static Violation generic(Method method) {
        var parameters = "<" + String.join(", ", method.typeParameters()) + ">";
        return Violation.about(Code.GENERIC_HANDLER, method, "is generic, but a handler must not have type parameters")
                .help("remove " + parameters + " and use concrete types");
    }
}
