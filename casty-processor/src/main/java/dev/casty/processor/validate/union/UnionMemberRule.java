package dev.casty.processor.validate.union;

import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.InvalidMember;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that a union has members, and that each of them is an actor or a union. */
final class UnionMemberRule implements Rule<UnionModel> {
    @Override
    public Stream<Violation> check(UnionModel union) {
        if (union.members().isEmpty()) {
            return Stream.of(empty(union));
        }
        return union.members().stream()
                .filter(InvalidMember.class::isInstance)
                .map(member -> notAnActor((InvalidMember) member, union));
    }

    private static Violation empty(UnionModel union) {
        var label = union.declaration().label();
        return Violation.of(Code.EMPTY_UNION, union.origin(), label + " is a union without members")
                .help("list its members: @Union({SomeActor.class, OtherActor.class})");
    }

    private static Violation notAnActor(InvalidMember member, UnionModel union) {
        var label = new TypeFormatter(union.declaration().name()).label(member.type());
        return Violation.of(
                        Code.UNION_MEMBER,
                        member.origin(),
                        label + " is a member of the union "
                                + union.declaration().label() + " but is not an actor")
                .because("the members of a union are classes with @Actor and interfaces with @Union")
                .help("remove " + label + ".class, or annotate the class with @Actor");
    }
}
