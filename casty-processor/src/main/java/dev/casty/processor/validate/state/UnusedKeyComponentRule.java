package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.EventModel.KeySource;
import dev.casty.processor.model.EventModel.Route;
import dev.casty.processor.model.EventModel.UnusedComponent;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Finds event components that stopped supplying a follower's key when they were renamed or got another type. The result
 * is a warning, because only a schema file can tell whether the component ever supplied the key.
 */
public final class UnusedKeyComponentRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.emits().followers().stream().flatMap(each -> check(actor, each));
    }

    private static Stream<Violation> check(ActorModel actor, Follower follower) {
        return follower.routes().stream()
                .flatMap(route -> route.unused().stream().map(each -> describe(actor, follower, route, each)));
    }

    private static Violation describe(ActorModel actor, Follower follower, Route route, UnusedComponent unused) {
        var formatter = actor.formatter();
        var label = formatter.label(follower.name());
        var event = formatter.label(route.event());
        var name = unused.component().name();
        var part = unused.part().name();
        var source = unused.source() instanceof KeySource.Component used
                ? event + "." + used.name()
                : "the key of " + actor.label();
        return Violation.of(
                        Code.UNUSED_KEY_COMPONENT,
                        follower.origin(),
                        label + " gets " + part + " from " + source + ", not from " + event + "." + name)
                .because(
                        name.equals(part)
                                ? "the component's type is "
                                        + formatter.label(unused.component().type()) + ", but the key needs "
                                        + formatter.label(unused.part().type())
                                : "the component's stable name is " + part + ", but names in the source come first")
                .help(
                        "to route by the component, give it and the parameter of " + label + " the same name and type;",
                        "if the routing is intended, add @SuppressWarnings(\"" + Code.UNUSED_KEY_COMPONENT + "\") to "
                                + event);
    }
}
