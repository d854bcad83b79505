package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that generated code can persist and restore each field of a durable actor. It reports at most one error per
 * field.
 */
public final class DurableFieldRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        var rules = new PersistedFieldCheck(actor);
        var provided = new ProvidedFieldCheck(actor, durable.fieldNames());
        return durable.persisted().stream()
                .flatMap(field -> (field.isHidden() ? Optional.of(isHidden(field)) : provided.check(field))
                                .or(() -> rules.check(field, false))
                                .or(() -> isSettable(field) ? Optional.empty() : Optional.of(isFinal(field, actor)))
                                .stream());
    }

    private static boolean isSettable(Field field) {
        return !field.isFinal() || JdkTypes.isCollection(field.type());
    }

    private static Violation isHidden(Field field) {
        return Violation.of(
                        Code.PRIVATE_STATE,
                        field.origin(),
                        field.name() + " is hidden by a field of the same name in a subclass, so generated code cannot"
                                + " persist it")
                .help("rename one of the two fields;", "if it is not state, mark it transient");
    }

    private static Violation isFinal(Field field, ActorModel actor) {
        return Violation.of(
                        Code.FINAL_STATE,
                        field.origin(),
                        field.name() + " is final, so recovery cannot restore its value")
                .because("only collections and fields with the name and type of a constructor parameter may be final")
                .help(
                        actor.key() instanceof KeyModel.Keyed
                                ? "remove final;" // another parameter would change the key
                                : "remove final; or let the constructor of "
                                        + actor.name().simpleName() + " take "
                                        + actor.formatter().label(field.type()) + " " + field.name() + ";",
                        "if it is not state, mark it transient");
    }
}
