package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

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

    /**
     * Returns the incompatibilities and, if those are all changed types, the risks. Any other incompatibility, such as
     * a misspelled input of a migration, causes risks that disappear with it.
     */
    public List<Violation> incompatibilitiesAndRisks() {
        return incompatibilities.stream().allMatch(each -> each.code() == Code.UNREADABLE_TYPE)
                ? Stream.concat(incompatibilities.stream(), risks.stream()).toList()
                : incompatibilities;
    }
}
