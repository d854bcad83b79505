package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.SerializedName;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the stable names of an actor's messages, persisted fields and durable behaviors are valid and unique. */
public final class StableNameRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var state = actor.durability() instanceof Durable durable
                ? Stream.concat(fields(durable), behaviors(durable))
                : Stream.<Violation>empty();
        return Stream.concat(messages(actor), state);
    }

    private static Stream<Violation> messages(ActorModel actor) {
        return check(actor.protocol().messages().stream()
                .map(each -> new Named(new SerializedName(each.label(), each.stableName()), each.origin()))
                .toList());
    }

    private static Stream<Violation> fields(Durable durable) {
        return check(named(durable.persisted().stream()
                .filter(each -> !each.isHidden()) // a hidden field gets a different error
                .toList()));
    }

    private static Stream<Violation> behaviors(Durable durable) {
        var all = durable.behaviors().stream()
                .map(each -> new Named(
                        new SerializedName(each.declaration().label(), each.stableName()),
                        each.declaration().origin()))
                .toList();
        return Stream.concat(
                check(all), durable.behaviors().stream().flatMap(each -> check(named(each.restoredFields()))));
    }

    private static List<Named> named(List<Field> fields) {
        return fields.stream()
                .map(each -> new Named(new SerializedName(each.name(), each.stableName()), each.origin()))
                .toList();
    }

    private record Named(SerializedName called, Origin origin) {}

    private static Stream<Violation> check(List<Named> all) {
        return SerializedName.findProblem(all.stream().map(Named::called).toList()).stream()
                .map(flaw -> Violation.of(
                                Code.INVALID_STABLE_NAME, all.get(flaw.index()).origin(), flaw.reason())
                        .help("give each a unique @StableName; one that is already stored must keep its name"));
    }
}
