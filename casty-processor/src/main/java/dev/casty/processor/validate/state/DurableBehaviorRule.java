package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration.Kind;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DidYouMean;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that recovery can recreate each behavior of a durable actor. A constructor must take all of the behavior's
 * non-transient fields, and those fields must be serializable.
 */
public final class DurableBehaviorRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        return durable.behaviors().stream().flatMap(each -> check(each, actor));
    }

    private static Stream<Violation> check(BehaviorState behavior, ActorModel actor) {
        return behavior.recoveryConstructor().isPresent()
                ? Stream.concat(
                        fields(behavior, actor),
                        behavior.lostFields().stream().map(each -> lost(each, behavior, actor)))
                : Stream.of(unrestorable(behavior, behavior.callable()));
    }

    /** The private fields of a record are readable through its accessors. */
    private static Stream<Violation> fields(BehaviorState behavior, ActorModel actor) {
        var rules = new PersistedFieldCheck(actor);
        return behavior.restoredFields().stream()
                .flatMap(field -> rules.check(field, behavior.declaration().kind() == Kind.RECORD).stream());
    }

    private static Violation lost(Field field, BehaviorState behavior, ActorModel actor) {
        var holder = behavior.declaration().name().simpleName();
        var name = actor.name();
        return Violation.of(
                        Code.LOST_BEHAVIOR_STATE,
                        field.origin(),
                        field.name() + " would be lost: recovery recreates " + holder
                                + " with a constructor that does not take it")
                .help(
                        "add the constructor parameter " + new TypeFormatter(name).label(field.type()) + " "
                                + field.name() + ", and store it in this field;",
                        "or move the field to " + name.simpleName() + ", whose fields are persisted;",
                        "if it is not state, mark it transient");
    }

    private static Violation unrestorable(BehaviorState behavior, List<Constructor> usable) {
        var holder = behavior.declaration().name().simpleName();
        var wrong = usable.stream()
                .flatMap(each -> each.parameters().stream())
                .filter(each -> behavior.field(each).isEmpty())
                .findFirst();
        var names = behavior.fields().stream().map(Field::name).toList();
        return Violation.of(
                        Code.UNRESTORABLE_BEHAVIOR,
                        wrong.map(Parameter::origin)
                                .orElse(behavior.declaration().origin()),
                        wrong.map(each -> "recovery cannot recreate " + holder + ": it has no field " + each.name()
                                        + " with the type of this parameter")
                                .orElse("recovery cannot recreate " + holder + ": all its constructors are private"))
                .because(names.isEmpty() ? holder + " has no fields" : "its fields are " + NameList.format(names))
                .help(wrong.flatMap(each -> DidYouMean.nearest(each.name(), names))
                        .map(near -> "did you mean " + near
                                + "? the parameter and the field must have the same name and type")
                        .orElse("store the parameter in a field of the same name and type, or add a constructor"
                                + " without parameters"));
    }
}
