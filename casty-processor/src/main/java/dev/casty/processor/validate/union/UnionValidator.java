package dev.casty.processor.validate.union;

import dev.casty.processor.model.UnionModel;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.actor.GeneratedNameRule;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;

/** Runs all validation rules for a union. */
public final class UnionValidator {
    private static final List<Rule<UnionModel>> RULES = List.of(
            new UnionTypeRule(),
            union -> GeneratedNameRule.check(union.declaration(), List.of(union.ref())),
            new UnionMemberRule(),
            new UnionCycleRule(),
            new UnionOverlapRule());

    /** Returns a union's errors, or none if it has unresolved members, which the compiler reports. */
    public List<Violation> validate(UnionModel union) {
        if (!union.resolved()) {
            return List.of();
        }
        return RULES.stream().flatMap(rule -> rule.check(union)).toList();
    }
}
