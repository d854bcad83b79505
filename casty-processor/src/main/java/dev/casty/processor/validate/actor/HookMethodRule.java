package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Conflict;
import dev.casty.processor.validate.rule.Rule;
import java.util.Arrays;
import java.util.stream.Stream;

/** Checks that an actor has at most one hook of each kind, and that generated code can call it. */
public final class HookMethodRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return Stream.concat(
                Arrays.stream(Hook.Kind.values()).flatMap(kind -> repeated(actor, kind)),
                actor.hooks().stream().flatMap(hook -> check(hook, actor)));
    }

    private static Stream<Violation> repeated(ActorModel actor, Hook.Kind kind) {
        var hooks = actor.hooks(kind);
        return hooks.stream()
                .skip(1)
                .map(hook -> second(kind, Conflict.of(hooks.get(0).method(), hook.method())));
    }

    private static Violation second(Hook.Kind kind, Conflict conflict) {
        return Violation.about(
                        Code.TWO_HOOKS,
                        conflict.second(),
                        "is a second @" + kind.annotation() + " hook, in addition to "
                                + conflict.first().label())
                .help("keep the annotation on one of them, and call the other from there");
    }

    private static Stream<Violation> check(Hook hook, ActorModel actor) {
        var method = hook.method();
        var violations = Stream.<Violation>builder();
        if (!method.accessible()) {
            violations.add(inaccessible(method, actor));
        }
        if (method.isStatic()) {
            violations.add(uncallable(method, "is static, but a hook must be an instance method", "remove static"));
        }
        if (!method.typeParameters().isEmpty()) {
            violations.add(uncallable(
                    method, "is generic, but a hook must not have type parameters", "remove its type parameters"));
        }
        return violations.build();
    }

    private static Violation inaccessible(Method method, ActorModel actor) {
        return method.visibility() == Visibility.PRIVATE
                ? uncallable(method, "is private, so generated code cannot call it", "remove private")
                : uncallable(
                        method,
                        "cannot be called from the package " + actor.name().packageName(),
                        "make it public, because the calling code is generated in the actor's package");
    }

    private static Violation uncallable(Method method, String reason, String help) {
        return Violation.about(Code.UNCALLABLE_HOOK, method, reason).help(help);
    }
}
