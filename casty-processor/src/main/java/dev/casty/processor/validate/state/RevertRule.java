package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that each {@code @Revert} method is the inverse of a migration, and that they form a chain from the current version. */
public final class RevertRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        return durable.reverts().stream().flatMap(each -> check(actor, durable, each).stream());
    }

    private static Optional<Violation> check(ActorModel actor, Durable durable, Migration revert) {
        var method = revert.method();
        var migration = durable.migration(revert.from())
                .filter(each -> each.method().parameters().size() == 1)
                .orElse(null);
        int later = revert.from() + 1;
        if (migration == null) {
            return invalid(
                    revert,
                    "there is no migration from version " + revert.from(),
                    "set to to the from of the @Migrate method that it undoes");
        } else if (!method.isStatic()
                || !method.accessible()
                || !method.typeParameters().isEmpty()
                || method.parameters().size() != 1
                || !revert.parameterType().equals(migration.method().returnType())
                || !method.returnType().equals(migration.parameterType())) {
            return invalid(
                    revert,
                    "it is not the inverse of " + migration.method().name(),
                    "declare it like static " + actor.formatter().label(migration.parameterType()) + " " + method.name()
                            + "(" + actor.formatter().label(migration.method().returnType()) + " state)");
        } else if (count(durable, revert.from()) > 1) {
            return invalid(revert, "another method also reverts to version " + revert.from(), "keep one of them");
        } else if (later < durable.version() && count(durable, later) == 0) {
            return invalid(
                    revert,
                    "nothing reverts to version " + later + " before it",
                    "remove it, or add a method with @Revert(to = " + later + ")");
        }
        return Optional.empty();
    }

    private static long count(Durable durable, int to) {
        return durable.reverts().stream().filter(each -> each.from() == to).count();
    }

    private static Optional<Violation> invalid(Migration revert, String reason, String help) {
        return Optional.of(Violation.of(
                        Code.INVALID_MIGRATION,
                        revert.method().origin(),
                        revert.method().name() + " cannot revert a migration: " + reason)
                .help(help));
    }
}
