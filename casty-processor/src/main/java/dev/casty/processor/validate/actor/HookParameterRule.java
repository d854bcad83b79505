package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.ContextParameterCheck;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.stream.Stream;

/** Checks that each hook takes only the parameters that its lifecycle event supplies, each at most once. */
public final class HookParameterRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.hooks().stream().flatMap(hook -> check(hook, actor));
    }

    private static Stream<Violation> check(Hook hook, ActorModel actor) {
        var unknown = hook.method().parameters(Role.UNKNOWN).stream();
        var repeated = Stream.of(Role.CAUSE, Role.FAILED_MESSAGE, Role.CHILD)
                .flatMap(role -> hook.method().parameters(role).stream().skip(1));
        return Stream.concat(
                ContextParameterCheck.check(hook.method(), actor),
                Stream.concat(unknown, repeated).map(each -> unsupported(hook, each, actor)));
    }

    private static Violation unsupported(Hook hook, Parameter parameter, ActorModel actor) {
        var label = actor.formatter().label(parameter.type());
        return Violation.of(
                        Code.HOOK_PARAMETER,
                        parameter.origin(),
                        hook.method().label() + " takes " + label + " " + parameter.name()
                                + ", which is not available to @" + hook.kind().annotation() + " hooks")
                .because("the supported parameters, each at most once and in any order, are "
                        + NameList.format(supported(hook.kind(), actor)))
                .help("remove " + parameter.name() + "; to use a constructor argument, store it in a field");
    }

    private static List<String> supported(Hook.Kind kind, ActorModel actor) {
        var context = actor.contextClass().simpleName() + " ctx";
        return switch (kind) {
            case ON_START, ON_STOP -> List.of(context);
            case PRE_RESTART -> List.of("Throwable cause", "Object message", context);
            case POST_RESTART -> List.of("Throwable cause", context);
            case ON_CHILD_FAILURE -> List.of("ActorRef child", "Throwable cause", context);
        };
    }
}
