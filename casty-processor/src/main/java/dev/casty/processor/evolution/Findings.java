package dev.casty.processor.evolution;

import dev.casty.processor.report.Violation;
import java.util.List;

/**
 * The result of checking one actor against the schema file.
 *
 * @param incompatibilities changes that make existing data unreadable
 * @param risks changes that lose values or may keep the actor from starting, and that the source doesn't acknowledge
 * @param omissions what the file doesn't list yet
 */
public record Findings(List<Violation> incompatibilities, List<Violation> risks, List<Violation> omissions) {
    public Findings {
        incompatibilities = List.copyOf(incompatibilities);
        risks = List.copyOf(risks);
        omissions = List.copyOf(omissions);
    }
}
