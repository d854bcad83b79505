package dev.casty.processor.validate;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the warnings about {@code @Sensitive} values that an erasure can't remove. */
public final class SensitiveWarnings {
    private SensitiveWarnings() {}

    public static Stream<Violation> of(ActorModel actor) {
        return Stream.of(holders(actor), encodedMembers(actor), encodedEvents(actor), arguments(actor))
                .flatMap(Function.identity());
    }

    private static Stream<Violation> holders(ActorModel actor) {
        return actor.allBehaviors()
                .map(BehaviorModel::declaration)
                .filter(each -> actor.types().marks().isSensitive(each.name()))
                .map(SensitiveWarnings::holder);
    }

    private static Violation holder(Declaration holder) {
        return Violation.of(
                        Code.UNERASABLE_VALUE,
                        holder.origin(),
                        "@Sensitive has no effect on " + holder.name().simpleName() + ", which is not a value")
                .help("annotate the fields that hold personal data");
    }

    private static Stream<Violation> encodedMembers(ActorModel actor) {
        return actor.types().marks().opaque().stream()
                .map(each -> unerasable(each, actor)
                        .because("its class has a custom codec, whose output Casty can't take apart")
                        .help("annotate the whole class with @Sensitive, or make it a record without a codec"));
    }

    private static Stream<Violation> encodedEvents(ActorModel actor) {
        return actor.emits().events().stream()
                .filter(each -> actor.types().marks().isSensitive(each.name()))
                .map(each -> unerasable("the event " + TypeNames.of(each.name()), actor)
                        .because("an erasure removes components, and an enum or a class with a custom codec has none")
                        .help("emit a record that has it as a component"));
    }

    private static Violation unerasable(String value, ActorModel actor) {
        var summary = value + " is sensitive, but an erasure can't remove it";
        return Violation.of(Code.UNERASABLE_VALUE, actor.declaration().origin(), summary);
    }

    private static Stream<Violation> arguments(ActorModel actor) {
        var fields = actor.durability() instanceof Durable durable ? durable.fields().stream() : Stream.<Field>empty();
        return fields.filter(each -> each.isSensitive() && isArgument(each, actor))
                .map(each -> Violation.of(
                                Code.UNERASABLE_VALUE,
                                each.origin(),
                                each.name() + " is sensitive, but an erasure can't remove the constructor's argument")
                        .because("the argument is stored so that the actor can be reactivated, and is part of the"
                                + " name of a keyed actor")
                        .help("pass the value in a message instead"));
    }

    private static boolean isArgument(Field field, ActorModel actor) {
        return actor.constructors().stream()
                .flatMap(each -> each.arguments().stream())
                .anyMatch(
                        each -> each.name().equals(field.name()) && each.type().equals(field.type()));
    }
}
