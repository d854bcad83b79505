package dev.casty.processor.validate.union;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.ActorMember;
import dev.casty.processor.model.UnionModel.Member;
import dev.casty.processor.model.UnionModel.NestedUnion;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that no two members of a union accept the same message. */
final class UnionOverlapRule implements Rule<UnionModel> {
    @Override
    public Stream<Violation> check(UnionModel union) {
        return IntStream.range(1, union.members().size()).boxed().flatMap(later -> check(union, later).stream());
    }

    /** Reports only the first earlier member that shares messages with this one. */
    private static Optional<Violation> check(UnionModel union, int index) {
        var later = union.members().get(index);
        return union.members().subList(0, index).stream()
                .filter(earlier -> !shared(earlier, later).isEmpty())
                .findFirst()
                .map(earlier -> overlap(earlier, later, shared(earlier, later), union));
    }

    private static List<ClassName> shared(Member earlier, Member later) {
        var taken = messages(earlier).collect(Collectors.toSet());
        return messages(later).distinct().filter(taken::contains).toList();
    }

    private static Stream<ClassName> messages(Member member) {
        return member.actors()
                .flatMap(actor -> actor.protocol().messages().stream())
                .map(Message::name);
    }

    private static Violation overlap(Member earlier, Member later, List<ClassName> both, UnionModel union) {
        var formatter = new TypeFormatter(union.declaration().name());
        var overlapping = Set.copyOf(both);
        var label = union.declaration().label();
        return Violation.of(Code.UNION_OVERLAP, later.origin(), fact(earlier, later, both, formatter, label))
                .because(Stream.of(earlier, later)
                        .flatMap(Member::actors)
                        .distinct()
                        .flatMap(actor -> handlers(actor, overlapping, formatter))
                        .toList())
                .help(
                        "remove one of the two members, or give them distinct messages;",
                        "or combine refs at run time with ref.or(other), which sends to the first that accepts a"
                                + " message");
    }

    private static String fact(
            Member earlier, Member later, List<ClassName> both, TypeFormatter formatter, String union) {
        var first = name(earlier, formatter);
        var second = name(later, formatter);
        if (first.equals(second)) {
            return second + " is listed twice in the union " + union;
        }
        return first + " and " + second + " both accept "
                + NameList.format(both.stream().map(formatter::label).toList()) + ", so the union " + union
                + " cannot choose a receiver";
    }

    /** Describes the handlers in an actor's base behavior that accept the shared messages. */
    private static Stream<String> handlers(ActorModel actor, Set<ClassName> overlapping, TypeFormatter formatter) {
        return actor.base().handlers().stream()
                .filter(handler -> handler.acceptedMessages().stream().anyMatch(overlapping::contains))
                .map(handler -> handler.method().label() + " takes " + formatter.label(handler.messageType()));
    }

    private static String name(Member member, TypeFormatter formatter) {
        return switch (member) {
            case ActorMember(var actor, var _) -> formatter.label(actor.name());
            case NestedUnion(var nested, var _) ->
                formatter.label(nested.declaration().name());
            default -> "";
        };
    }
}
