package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.EventModel;
import dev.casty.processor.model.EventModel.Emits;
import dev.casty.processor.model.EventModel.Event;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.HashMap;
import java.util.stream.Stream;

/** Checks that an actor with {@code @Emits} can store its events. */
public final class EmitsRule implements Rule<ActorModel> {
    private static final int MAX_KEEP = 100_000;

    @Override
    public Stream<Violation> check(ActorModel actor) {
        if (actor.emits() instanceof EventModel.LogWithoutEvents log) {
            return Stream.of(Violation.of(
                            Code.MISPLACED_ANNOTATION,
                            log.origin(),
                            "@EventLog has no effect, because " + actor.label() + " emits no events")
                    .help("declare its events with @Emits, or remove @EventLog"));
        }
        if (!(actor.emits() instanceof Emits emits)) {
            return Stream.empty();
        }
        return Stream.of(durable(actor, emits), type(actor, emits), names(actor, emits), keep(emits), log(emits))
                .flatMap(each -> each);
    }

    private static Stream<Violation> durable(ActorModel actor, Emits emits) {
        var label = actor.label();
        return actor.durability() instanceof Durable
                ? Stream.empty()
                : Stream.of(Violation.of(
                                Code.EVENTS_WITHOUT_STATE,
                                emits.type().origin(),
                                label + " emits events, but is not durable")
                        .because("events are committed with the actor's state")
                        .help("annotate " + label + " with @Durable"));
    }

    private static Stream<Violation> type(ActorModel actor, Emits emits) {
        if (emits.events().isEmpty()) {
            return Stream.of(invalid(
                            emits,
                            actor.formatter().label(emits.type().value()),
                            "it is not a class without type parameters")
                    .help("declare a record, or a sealed interface of records"));
        }
        return emits.events().stream().flatMap(event -> {
            var label = actor.formatter().label(event.name());
            return actor.serializability().problems(label, event.name()).stream()
                    .limit(1)
                    .map(each -> invalid(emits, label, each.reason())
                            .because(each.path())
                            .help(each.help()));
        });
    }

    private static Violation invalid(Emits emits, String label, String reason) {
        return Violation.of(Code.INVALID_EVENT, emits.type().origin(), label + " cannot be an event: " + reason);
    }

    private static Stream<Violation> names(ActorModel actor, Emits emits) {
        var seen = new HashMap<String, Event>();
        var violations = Stream.<Violation>builder();
        for (var event : emits.events()) {
            var other = seen.putIfAbsent(event.stableName(), event);
            if (other != null) {
                var reason = actor.formatter().label(other.name()) + " has the same stable name";
                violations.add(invalid(emits, actor.formatter().label(event.name()), reason)
                        .help("give one of them another @StableName"));
            }
        }
        return violations.build();
    }

    private static Stream<Violation> log(Emits emits) {
        var log = emits.log();
        return log == null || log.value().duration().isPositive()
                ? Stream.empty()
                : Stream.of(Violation.of(
                                Code.BAD_DURATION,
                                log.origin(),
                                "\"" + log.value().text() + "\" is not a valid retention")
                        .help("use \"forever\", or a positive duration such as \"90d\""));
    }

    private static Stream<Violation> keep(Emits emits) {
        int keep = emits.keep().value();
        return keep >= 1 && keep <= MAX_KEEP
                ? Stream.empty()
                : Stream.of(Violation.of(
                                Code.KEEP_OUT_OF_RANGE,
                                emits.keep().origin(),
                                "keep must be between 1 and " + MAX_KEEP + ", but was " + keep)
                        .help("keep as many events as a reader may miss; for a complete history, add @EventLog"));
    }
}
