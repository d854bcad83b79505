package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import java.util.List;

/** Finds the durable actors that a schema file lists, but whose classes were deleted. */
public final class RemovedActors {
    private RemovedActors() {}

    /** A deleted class, and the version of the defaults that it had. */
    public record Removed(String actor, int defaults) {
        /** Returns the text of a remark. It has no position, because no source is left that it could point to. */
        public String message() {
            return "[" + Code.REMOVED + "] the durable actor " + actor
                    + " no longer exists, so its stored states and pending deliveries would be stranded. Restore"
                    + " the class, or delete its lines from casty.schema once no journal has them";
        }
    }

    /** Takes the version of the defaults to assume for a class if the file records none. */
    public static List<Removed> in(Schema recorded, DeclarationLookup declarations, int moduleDefaults) {
        return recorded.facts().stream()
                .filter(each -> each.verb().isState())
                .map(Fact::subject)
                .distinct()
                .filter(each -> declarations
                        .actorsNamed(each, Evolution.relatedTypes(recorded, each))
                        .isEmpty())
                .map(each -> new Removed(
                        each,
                        UnnoticedChangeRule.recordedDefaults(recorded, each)
                                .map(line -> Integer.parseInt(line.type()))
                                .orElse(moduleDefaults)))
                .toList();
    }
}
