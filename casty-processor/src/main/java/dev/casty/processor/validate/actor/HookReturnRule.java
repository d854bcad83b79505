package dev.casty.processor.validate.actor;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Hook;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that an {@code @OnChildFailure} hook returns a {@code Directive} and that all other hooks are void. */
public final class HookReturnRule implements Rule<ActorModel> {
    private static final ClassName DIRECTIVE = ClassName.get("dev.casty", "Directive");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.hooks().stream()
                .filter(hook -> !hook.method().returnType().equals(expected(hook)))
                .map(hook -> wrong(hook, actor));
    }

    private static TypeName expected(Hook hook) {
        return hook.kind() == Hook.Kind.ON_CHILD_FAILURE ? DIRECTIVE : TypeName.VOID;
    }

    private static Violation wrong(Hook hook, ActorModel actor) {
        var formatter = actor.formatter();
        var returned = formatter.label(hook.method().returnType());
        var expected = formatter.label(expected(hook));
        var violation = Violation.about(
                Code.HOOK_RETURN,
                hook.method(),
                "returns " + returned + ", but @" + hook.kind().annotation() + " hooks must return " + expected);
        return hook.kind() == Hook.Kind.ON_CHILD_FAILURE
                ? violation.help("return dev.casty.Directive: RESTART, STOP or ESCALATE")
                : violation.help("return void; the result is never used");
    }
}
