package dev.casty.processor.validate.union;

import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.declaration.Declaration.Kind;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.actor.ActorClassRule;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that a union is an interface that is neither private nor generic. */
final class UnionTypeRule implements Rule<UnionModel> {
    @Override
    public Stream<Violation> check(UnionModel union) {
        var declared = union.declaration();
        var violations = Stream.<Violation>builder();
        if (declared.kind() != Kind.INTERFACE) {
            violations.add(wrong(
                    union, "is a union and must be an interface", "make it an interface; a union has no instances"));
        }
        if (!declared.typeParameters().isEmpty()) {
            var parameters = "<" + String.join(", ", declared.typeParameters()) + ">";
            violations.add(wrong(union, "is a union and cannot be generic", "remove " + parameters));
        }
        if (declared.effectiveVisibility() == Visibility.PRIVATE) {
            violations.add(ActorClassRule.inaccessible(declared));
        }
        return violations.build();
    }

    private static Violation wrong(UnionModel union, String reason, String help) {
        return Violation.about(Code.UNION_KIND, union.declaration(), reason).help(help);
    }
}
