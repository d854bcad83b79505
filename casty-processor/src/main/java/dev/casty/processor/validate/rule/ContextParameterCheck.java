package dev.casty.processor.validate.rule;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.stream.Stream;

/**
 * Checks that a handler or hook takes only its own actor's context, and at most one context and one {@code ReplyTo}.
 */
public final class ContextParameterCheck {
    private ContextParameterCheck() {}

    public static Stream<Violation> check(Method method, ActorModel actor) {
        return Stream.concat(
                method.parameters(Role.FOREIGN_CONTEXT).stream().map(each -> foreign(method, actor, each)),
                Stream.of(Role.CONTEXT, Role.REPLY_TO)
                        .flatMap(role -> method.parameters(role).stream().skip(1))
                        .map(each -> twice(method, actor, each)));
    }

    private static Violation foreign(Method method, ActorModel actor, Parameter parameter) {
        var own = actor.contextClass().simpleName();
        var violation = Violation.of(
                Code.FOREIGN_CONTEXT,
                parameter.origin(),
                method.label() + " takes " + label(actor, parameter) + ", the context of another actor");
        return method.inherited() // the context may be correct for another actor that inherits the method
                ? violation
                        .because(actor.label() + ", whose context is " + own + ", inherits it")
                        .help("use ActorContext<?> " + parameter.name() + ", which works for every actor")
                : violation.help(
                        "did you mean " + own + " " + parameter.name() + "?",
                        "to communicate with the other actor, use its ref");
    }

    private static Violation twice(Method method, ActorModel actor, Parameter parameter) {
        return Violation.of(
                        Code.FOREIGN_CONTEXT,
                        parameter.origin(),
                        method.label() + " takes " + label(actor, parameter) + " a second time")
                .help("remove " + parameter.name());
    }

    private static String label(ActorModel actor, Parameter parameter) {
        return actor.formatter().label(parameter.type());
    }
}
