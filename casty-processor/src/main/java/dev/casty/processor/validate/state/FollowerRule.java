package dev.casty.processor.validate.state;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.EventModel.KeySource;
import dev.casty.processor.model.EventModel.Route;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that each event can be delivered to each follower that doesn't ignore it. */
public final class FollowerRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.emits().followers().stream().flatMap(each -> check(actor, each));
    }

    private static Stream<Violation> check(ActorModel actor, Follower follower) {
        var label = actor.formatter().label(follower.name());
        if (!follower.problem().isEmpty()) {
            return Stream.of(Violation.of(
                            Code.INVALID_FOLLOWER,
                            follower.origin(),
                            label + " cannot be a follower: " + follower.problem())
                    .help("list each follower once, and make it an accessible @Actor class with @Keyed"));
        }
        return Stream.concat(
                follower.unhandled().stream().map(each -> unhandled(actor, follower, each)),
                follower.routes().stream().flatMap(each -> missingKey(actor, follower, each)));
    }

    private static Violation unhandled(ActorModel actor, Follower follower, ClassName event) {
        var label = actor.formatter().label(follower.name());
        var name = actor.formatter().label(event);
        return Violation.of(Code.UNHANDLED_EVENT, follower.origin(), label + " has no handler for the event " + name)
                .help("add a method with @On(" + name + ".class) to " + label + ", or list the event in its @Ignores");
    }

    private static Stream<Violation> missingKey(ActorModel actor, Follower follower, Route route) {
        var label = actor.formatter().label(follower.name());
        var event = actor.formatter().label(route.event());
        return route.key().stream()
                .filter(KeySource.Missing.class::isInstance)
                .map(KeySource.Missing.class::cast)
                .map(each -> actor.formatter().label(each.type()) + " " + each.name())
                .map(part -> Violation.of(
                                Code.MISSING_FOLLOWER_KEY,
                                follower.origin(),
                                event + " cannot supply " + part + " for the key of " + label)
                        .because("neither the event nor the key of " + actor.label()
                                + " has a part with that name and type")
                        .help("add the component to " + event + ", or list the event in the @Ignores of " + label));
    }
}
