package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Defaults;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that this release has the version of the defaults that an actor or saga declares. */
public final class DefaultsRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return check(actor.declaration(), actor.defaults());
    }

    public static Stream<Violation> check(Declaration type, Defaults defaults) {
        if (defaults.isKnown()) {
            return Stream.empty();
        }
        var problem = "must declare a version of the defaults from " + Defaults.ORIGINAL + " to " + Defaults.LATEST
                + ", but declares " + defaults.version();
        return Stream.of(Violation.about(Code.UNKNOWN_DEFAULTS, type, problem)
                .help(
                        "write defaults = " + Defaults.LATEST + " for a new class;",
                        defaults.version() > Defaults.LATEST
                                ? "if it was written for a later release of Casty, upgrade Casty"
                                : "or remove the element to use -Acasty.defaults"));
    }
}
