package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Exclude;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DidYouMean;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Checks that each name in {@code @Durable(exclude = ...)} is a field of the actor. */
public final class ExcludeRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        var names = durable.fieldNames();
        return durable.excludes().stream()
                .filter(each -> !names.contains(each.name()))
                .map(each -> unknown(each, names, actor));
    }

    private static Violation unknown(Exclude exclude, List<String> names, ActorModel actor) {
        var actorName = actor.label();
        var violation = Violation.of(
                Code.UNKNOWN_EXCLUDE,
                exclude.origin(),
                "exclude = \"" + exclude.name() + "\" is not a field of " + actorName);
        var evidence = names.isEmpty() ? actorName + " has no fields" : "its fields are " + NameList.format(names);
        return violation
                .because(evidence)
                .help(DidYouMean.nearest(exclude.name(), names)
                        .map(near -> "did you mean \"" + near + "\"?")
                        .orElse("remove it, or use the name of the field that should not be persisted"));
    }
}
