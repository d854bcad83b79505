package dev.casty.processor.validate.hosting;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that a class with a role has no stored state, and can be created and reached from another node. */
public final class RoleRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var hosting = actor.hosting();
        if (!hosting.hasRole() || hosting.pool() != null) {
            return Stream.empty();
        } else if (!hosting.role().matches("[A-Za-z0-9._-]{1,63}")) {
            return Stream.of(Violation.of(
                            Code.INVALID_ROLE, hosting.roleOrigin(), "\"" + hosting.role() + "\" is not a valid role")
                    .help("use up to 63 ASCII letters, digits, dots, underscores and hyphens"));
        } else if (actor.durability() instanceof Durability.Durable) {
            return Stream.of(Violation.of(
                            Code.INVALID_ROLE,
                            hosting.roleOrigin(),
                            actor.label() + " is durable, so it must not have a role")
                    .because("all stored state is on the nodes with the role main")
                    .help("move the work that needs the role to a non-durable actor, and use ctx.call to reach it"));
        }
        return Stream.concat(
                actor.protocol().messages().stream()
                        .flatMap(each -> checkMessage(each, actor).limit(1)),
                actor.usableConstructors().stream()
                        .flatMap(each -> each.arguments().stream())
                        .flatMap(each -> check(each.name(), each.type(), each.origin(), actor)
                                .limit(1)));
    }

    private static Stream<Violation> checkMessage(Message message, ActorModel actor) {
        var label = actor.labelOf(message);
        return Stream.concat(
                message.types().stream().flatMap(each -> check(label, each, message.origin(), actor)),
                message.reply().equals(TypeName.VOID)
                        ? Stream.empty()
                        : check("the reply to " + label, message.reply(), message.origin(), actor));
    }

    private static Stream<Violation> check(String what, TypeName type, Origin origin, ActorModel actor) {
        return actor.serializability().problems(what, type).stream()
                .map(problem -> Violation.of(
                                Code.INVALID_ROLE,
                                origin,
                                what + " is not serializable, but " + actor.label()
                                        + " runs on the nodes with the role "
                                        + actor.hosting().role())
                        .because(problem.reason(), problem.path())
                        .help(problem.help()));
    }
}
