package dev.casty.processor.evolution;

import dev.casty.processor.model.EventModel.Emits;
import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaRoute;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that each event still reaches the same instance of each follower. */
final class RouteRule {
    private final Evolution evolution;

    RouteRule(Evolution evolution) {
        this.evolution = evolution;
    }

    Stream<Violation> check() {
        return evolution.recorded().parts(evolution.subject(), Verb.ROUTES).stream()
                .flatMap(this::checkKey);
    }

    /** A route may disappear, because a pending event is stored with its destination. */
    private Stream<Violation> checkKey(Fact known) {
        var before = SchemaRoute.of(known);
        var event = evolution.currentName(known, evolution.actor().emits().events());
        return evolution.current().part(evolution.subject(), Verb.ROUTES, event).stream()
                .map(SchemaRoute::of)
                .filter(now -> now.follower().equals(before.follower()) && !now.equals(before))
                .map(now -> rerouted(known, before, now));
    }

    private Violation rerouted(Fact known, SchemaRoute before, SchemaRoute now) {
        var follower = SchemaType.parse(before.follower()).label();
        return Violation.of(
                        Code.CHANGED_ROUTE,
                        origin(before),
                        SchemaType.parse(known.name()).label() + " would reach " + follower + now.key() + " instead of "
                                + follower + before.key())
                .because(
                        "each part of the key is the event's component with its name and type, or else that part of"
                                + " the emitter's key",
                        evolution.quoted(known))
                .help(
                        "change the names or types so that the key has the same sources as before;",
                        "if the new destination is intended, delete the line from " + evolution.file());
    }

    private Origin origin(SchemaRoute route) {
        return listed(route).map(Follower::origin).orElseGet(evolution::origin);
    }

    private Optional<Follower> listed(SchemaRoute route) {
        return evolution.actor().emits() instanceof Emits emits
                ? emits.followers().stream()
                        .filter(each -> Fact.escaped(each.stableName()).equals(route.follower()))
                        .findFirst()
                : Optional.empty();
    }
}
