package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.stream.Stream;

/** Checks that each {@code @Queryable} field is persisted and is not {@code @Sensitive}. */
public final class QueryableRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        return durable.fields().stream().filter(Field::isQueryable).flatMap(each -> check(each, durable, actor));
    }

    private static Stream<Violation> check(Field field, Durable durable, ActorModel actor) {
        if (durable.isCustom()) {
            return Stream.of(violation(
                    field,
                    "is not part of the state, which is the result of the @SaveState method",
                    "annotate " + actor.label() + " with @Queryable to expose the whole result"));
        } else if (!field.isPersisted()) {
            return Stream.of(violation(
                    field,
                    field.fromConstructor()
                            ? "is set by the constructor and is not persisted"
                            : "is excluded from the state",
                    "remove @Queryable, or store the value in a persisted field"));
        }
        return actor.types().sensitive().contains(field.stableName())
                ? Stream.of(violation(
                        field, "is also @Sensitive, so its value is redacted", "remove one of the two annotations"))
                : Stream.empty();
    }

    private static Violation violation(Field field, String reason, String help) {
        return Violation.of(Code.MISPLACED_ANNOTATION, field.origin(), field.name() + " is @Queryable, but " + reason)
                .help(help);
    }
}
