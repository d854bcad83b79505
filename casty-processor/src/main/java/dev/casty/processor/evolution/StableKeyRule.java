package dev.casty.processor.evolution;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.List;

/** Checks that keys still have the names under which states are stored and pending deliveries are addressed. */
final class StableKeyRule {

    private StableKeyRule() {}

    static List<Violation> check(Evolution evolution) {
        var current = hadState(evolution) && !(evolution.actor().durability() instanceof Durable)
                ? List.<Fact>of()
                : evolution.current().parts(evolution.subject(), Verb.KEYED);
        return evolution.recordedParts(Verb.KEYED).stream()
                .filter(each -> !current.contains(each))
                .map(each -> changed(evolution, each, current))
                .toList();
    }

    private static boolean hadState(Evolution evolution) {
        return evolution.recorded().of(evolution.subject()).stream()
                .anyMatch(each -> each.verb().isState());
    }

    private static Violation changed(Evolution evolution, Fact known, List<Fact> current) {
        var origin = evolution.actor().key() instanceof KeyModel.Keyed keyed
                ? keyed.prefix().origin()
                : evolution.origin();
        var violation = Violation.of(Code.CHANGED_KEY, origin, summary(evolution, known, current));
        if (!hadState(evolution) && !(evolution.actor().durability() instanceof Durable)) {
            return violation
                    .because(
                            "pending events, calls and deliveries are addressed by prefix and key",
                            evolution.quoted(known))
                    .help(
                            "restore the prefix and the key;",
                            "if none is pending, delete the line from " + evolution.file());
        }
        return violation
                .because(
                        "states are stored under their prefix and key, so the existing ones would be orphaned",
                        evolution.quoted(known))
                .help(
                        "restore the prefix and the key, and copy the states to a new class with another prefix;",
                        "if no state is stored, or parts were only renamed, delete the line from " + evolution.file());
    }

    private static String summary(Evolution evolution, Fact known, List<Fact> current) {
        var actor = evolution.label();
        if (current.isEmpty()) {
            return actor + " is no longer a " + (hadState(evolution) ? "durable " : "") + "@Keyed actor";
        }
        var now = current.getFirst();
        return now.name().equals(known.name())
                ? "the key of " + actor + " has changed from " + known.type() + " to " + now.type()
                : "the prefix of " + actor + " has changed from \"" + known.name() + "\" to \"" + now.name() + "\"";
    }
}
