package dev.casty.processor.evolution;

import dev.casty.processor.model.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import dev.casty.processor.schema.WrittenType;
import java.util.List;

/**
 * Creates the error for a removed element that stored data may still contain. If exactly one element was added, the
 * help suggests that it may be a rename.
 */
final class Gone {
    private Gone() {}

    /** Reports a removed part of a type. */
    static Violation of(Evolution evolution, Fact gone, String type) {
        var added = evolution.added(gone.subject(), type, gone.verb());
        var origin = added.size() == 1 ? evolution.origin(added.get(0)) : evolution.origin(type);
        var label = WrittenType.parse(type).label();
        var fact = gone.name() + " was removed from " + label + ", but stored data may still contain it";
        return gone.verb() == Verb.HAS
                ? of(
                        evolution,
                        gone,
                        added,
                        origin,
                        fact,
                        label
                                + " is a set element or map key, so values that differ only in this component would"
                                + " collide")
                : of(evolution, gone, added, origin, fact);
    }

    static Violation of(
            Evolution evolution, Fact gone, List<Fact> added, Origin origin, String fact, String... reasons) {
        var again = added.size() == 1
                ? "if it was renamed to "
                        + WrittenType.parse(added.get(0).name()).label() + ", add @StableName(\"" + gone.name()
                        + "\") to it;"
                : "if it was renamed, add @StableName(\"" + gone.name() + "\") to it;";
        return Violation.of(Code.GONE, origin, fact)
                .because(reasons)
                .because(evolution.quoted(gone))
                .help(
                        again,
                        "otherwise keep it until no data contains it, and then delete the line from "
                                + evolution.file());
    }
}
