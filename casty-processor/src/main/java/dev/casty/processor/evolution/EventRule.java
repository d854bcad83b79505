package dev.casty.processor.evolution;

import dev.casty.processor.model.EventModel;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.stream.Stream;

/** Checks that the events that journals keep for readers can still be read. */
record EventRule(Evolution evolution, TypeComparison types) {
    Stream<Violation> check() {
        return evolution.recordedParts(Verb.EMITS).stream().flatMap(this::check);
    }

    private Stream<Violation> check(Fact known) {
        var subject = evolution.subject();
        var label = SchemaType.labelOf(known.name());
        var name = evolution.currentName(known, evolution.actor().emits().events());
        var current = evolution.currentPart(Verb.EMITS, name);
        if (current.isEmpty()) {
            return Stream.of(RemovalError.of(
                    evolution,
                    known,
                    evolution.added(subject, subject, Verb.EMITS),
                    origin(),
                    evolution.label() + " no longer emits " + label + ", but journals may still have such events"));
        }
        current.forEach(now -> types.compare(known, now.type(), label, origin(), evolution.useOfMessages()));
        return Stream.empty();
    }

    private Origin origin() {
        return evolution.actor().emits() instanceof EventModel.Emits emits
                ? emits.type().origin()
                : evolution.origin();
    }
}
