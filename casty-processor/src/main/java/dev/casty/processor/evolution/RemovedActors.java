package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import java.util.List;

/** Finds the durable actors that a schema file lists, but whose classes were deleted. */
public final class RemovedActors {
    private RemovedActors() {}

    /** Returns a warning for each. It has no position, because no source is left that it could point to. */
    public static List<String> in(Schema recorded, DeclarationLookup declarations) {
        return recorded.facts().stream()
                .filter(each -> each.verb().isState())
                .map(Fact::subject)
                .distinct()
                .filter(each -> declarations
                        .actorsNamed(each, Evolution.relatedTypes(recorded, each))
                        .isEmpty())
                .map(each -> "[" + Code.REMOVED + "] the durable actor " + each
                        + " no longer exists, so its stored states and pending deliveries would be stranded. Restore"
                        + " the class, or delete its lines from casty.schema once no journal has them")
                .toList();
    }
}
