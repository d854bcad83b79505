package dev.casty.processor.evolution;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.casty.processor.model.EventModel.Follower;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaRoute;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that each event still reaches the same instance of each follower, and that the followers exist. */
record RouteRule(Evolution evolution) {
    Stream<Violation> check() {
        var known = evolution.recordedParts(Verb.ROUTES);
        var byFollower =
                known.stream().collect(groupingBy(each -> SchemaRoute.of(each).follower(), TreeMap::new, toList()));
        return Stream.concat(
                known.stream().flatMap(this::checkKey),
                byFollower.values().stream().filter(this::hasNoClass).map(this::removed));
    }

    private boolean hasNoClass(List<Fact> lines) {
        var route = SchemaRoute.of(lines.getFirst());
        return listed(route).isEmpty()
                && evolution.actorsNamed(route.follower()).isEmpty();
    }

    private Violation removed(List<Fact> lines) {
        var follower = SchemaRoute.of(lines.getFirst()).follower();
        return Violation.of(
                        Code.REMOVED,
                        evolution.origin(),
                        "the follower " + SchemaType.labelOf(follower) + " no longer exists, but events of "
                                + evolution.label() + " may still be pending for it")
                .because(lines.stream().map(evolution::quoted).toList())
                .help(
                        "if it was renamed, add @StableName(\"" + follower + "\") to it;",
                        "otherwise remove it only from @Emits, and keep the class until no event is pending;",
                        "then delete the class, and the lines that mention it from " + evolution.file());
    }

    /** A route may disappear, because a pending event is stored with its destination. */
    private Stream<Violation> checkKey(Fact known) {
        var before = SchemaRoute.of(known);
        var event = evolution.currentName(known, evolution.actor().emits().events());
        return evolution.currentPart(Verb.ROUTES, event).stream()
                .map(SchemaRoute::of)
                .filter(now -> now.follower().equals(before.follower()) && !now.equals(before))
                .map(now -> rerouted(known, before, now));
    }

    private Violation rerouted(Fact known, SchemaRoute before, SchemaRoute now) {
        var follower = SchemaType.labelOf(before.follower());
        return Violation.of(
                        Code.CHANGED_ROUTE,
                        origin(before),
                        SchemaType.labelOf(known.name()) + " would reach " + follower + now.key() + " instead of "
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
        return evolution.actor().emits().followers().stream()
                .filter(each -> Fact.escaped(each.stableName()).equals(route.follower()))
                .findFirst();
    }
}
