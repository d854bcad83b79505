package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.SerializationProblem;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a persisted field is serializable and accessible to generated code. If it is neither, only the first
 * problem is reported, because the field should probably be excluded.
 */
final class PersistedFieldCheck {
    private final ActorModel actor;
    private final Set<String> reported = new HashSet<>();

    PersistedFieldCheck(ActorModel actor) {
        this.actor = actor;
    }

    /** Returns the field's error, if any. {@code visible} skips the access check, for fields with an accessor. */
    Optional<Violation> check(Field field, boolean visible) {
        var problems = actor.serializability().problems(field.name(), field.type());
        if (!problems.isEmpty()) {
            // Report an invalid record component once, however many fields use the record.
            var unreported = problems.stream()
                    .filter(each -> reported.add(each.culprit()))
                    .toList();
            return unreported.isEmpty() ? Optional.empty() : Optional.of(unencodable(field, unreported));
        }
        return visible || field.accessible() ? Optional.empty() : Optional.of(inaccessible(field));
    }

    private static Violation unencodable(Field field, List<SerializationProblem> problems) {
        var first = problems.get(0);
        return Violation.of(
                        Code.UNENCODABLE_STATE,
                        field.origin(),
                        field.name() + " cannot be persisted: " + first.reason())
                .because(problems.stream().map(SerializationProblem::path).toList())
                .help(
                        "if it is not state, mark it transient, or use @Durable(exclude = \"" + field.name() + "\");",
                        "otherwise " + first.help().get(0))
                .help(first.help().stream().skip(1).toList());
    }

    private Violation inaccessible(Field field) {
        boolean isPrivate = field.visibility() == Visibility.PRIVATE;
        var fact = isPrivate
                ? field.name() + " is private, so generated code cannot persist it"
                : field.name() + " is not accessible from the package "
                        + actor.name().packageName() + ", so generated code cannot persist it";
        return Violation.of(Code.PRIVATE_STATE, field.origin(), fact)
                .help(
                        (isPrivate ? "remove private" : "make it public") + "; callers only have a "
                                + actor.refClass().simpleName() + ", so they still cannot access it;",
                        "if it is not state, mark it transient");
    }
}
