package dev.casty.processor.evolution;

import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.SubtypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.List;

/**
 * Creates the error for a removed element that stored data may still contain. If exactly one element was added, the
 * help suggests that it may be a rename.
 */
final class RemovalError {
    private RemovalError() {}

    /** Reports a removed part of a type. */
    static Violation of(Evolution evolution, Fact removed, String type) {
        var added = evolution.added(removed.subject(), type, removed.verb());
        var origin = added.size() == 1 ? evolution.origin(added.get(0)) : evolution.origin(type);
        var label = evolution.labelOf(type);
        var fact = removed.name() + " was removed from " + label + ", but stored data may still contain it";
        var collision =
                label + " is a set element or map key, so values that differ only in this component would collide";
        return removed.verb() == Verb.HAS
                ? of(evolution, removed, added, origin, fact, collision)
                : of(evolution, removed, added, origin, fact);
    }

    /** Describes a removed message or behavior, at the class that replaces it if only one was added. */
    static Violation ofActorPart(Evolution evolution, Fact removed, String fact) {
        var added = evolution.added(evolution.subject(), evolution.subject(), removed.verb());
        var origin = added.size() == 1 ? evolution.origin(added.get(0).type()) : evolution.origin();
        return of(evolution, removed, added, origin, fact);
    }

    static Violation of(
            Evolution evolution, Fact removed, List<Fact> added, Origin origin, String fact, String... reasons) {
        return of(evolution, removed, renameAdvice(evolution, removed, added), origin, fact, reasons);
    }

    static Violation of(
            Evolution evolution, Fact removed, String renameAdvice, Origin origin, String fact, String... reasons) {
        return Violation.of(Code.REMOVED, origin, fact)
                .because(reasons)
                .because(evolution.quoted(removed))
                .help(
                        renameAdvice,
                        "otherwise keep it until no data contains it, and then delete the line from "
                                + evolution.file());
    }

    private static String renameAdvice(Evolution evolution, Fact removed, List<Fact> added) {
        var qualified = added.stream()
                .map(Fact::name)
                .filter(each -> removed.verb() == Verb.PERMITS
                        && SubtypeNames.simple(each).equals(removed.name()))
                .toList();
        if (qualified.size() == 1) {
            return "to keep both of its names, use @StableName(\"" + qualified.getFirst() + "\") @SubtypeName(\""
                    + removed.name() + "\");";
        }
        var target =
                added.size() == 1 ? " to " + evolution.labelOf(added.getFirst().name()) : "";
        return "if it was renamed" + target + ", add @StableName(\"" + removed.name() + "\") to it;";
    }
}
