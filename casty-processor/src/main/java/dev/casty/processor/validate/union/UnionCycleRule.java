package dev.casty.processor.validate.union;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.ActorMember;
import dev.casty.processor.model.UnionModel.Circular;
import dev.casty.processor.model.UnionModel.InvalidMember;
import dev.casty.processor.model.UnionModel.Member;
import dev.casty.processor.model.UnionModel.NestedUnion;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that no union contains itself. Each cycle is reported once, on the union whose name sorts first. */
final class UnionCycleRule implements Rule<UnionModel> {
    @Override
    public Stream<Violation> check(UnionModel union) {
        var name = union.declaration().name();
        return union.members().stream()
                .flatMap(member -> cycles(member, name, List.of(name))
                        .filter(cycle -> isFirst(name, cycle))
                        .map(cycle -> circular(member, union, cycle)));
    }

    /** Returns the paths from a member back to the root. */
    private static Stream<List<ClassName>> cycles(Member member, ClassName root, List<ClassName> path) {
        return switch (member) {
            case ActorMember _ -> Stream.empty();
            case InvalidMember _ -> Stream.empty();
            case Circular circular -> root.equals(circular.type()) ? Stream.of(path) : Stream.empty();
            case NestedUnion nested -> {
                var name = nested.union().declaration().name();
                var longer = new ArrayList<>(path);
                longer.add(name);
                yield nested.union().members().stream().flatMap(each -> cycles(each, root, longer));
            }
        };
    }

    private static boolean isFirst(ClassName union, List<ClassName> cycle) {
        return cycle.stream().allMatch(each -> union.compareTo(each) <= 0);
    }

    private static Violation circular(Member member, UnionModel union, List<ClassName> cycle) {
        var formatter = new TypeFormatter(union.declaration().name());
        var route = Stream.concat(cycle.stream(), Stream.of(cycle.get(0)))
                .map((TypeName each) -> formatter.label(each))
                .collect(Collectors.joining(" -> "));
        return Violation.of(
                        Code.UNION_CYCLE,
                        member.origin(),
                        "the union " + union.declaration().label() + " contains itself")
                .because(route)
                .help("remove one of these members to break the cycle");
    }
}
