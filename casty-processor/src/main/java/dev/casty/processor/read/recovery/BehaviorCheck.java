package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.BehaviorSubclass;
import dev.casty.processor.model.RecoveryHazard.RecomputedField;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.stream.Stream;

/** Finds behaviors that are not the same after recovery has called their constructor with their stored fields. */
final class BehaviorCheck {
    private final ActorCode code;
    /** The methods and constructors of the actor and its nested classes. */
    private final List<SourceMember> methods;

    BehaviorCheck(ActorCode code) {
        this.code = code;
        methods = Stream.concat(
                        code.source().methods(List.of()).stream(),
                        code.source().nestedTypes().stream().flatMap(each -> each.members().stream()))
                .filter(each -> each.kind() == SourceMember.Kind.METHOD)
                .toList();
    }

    Stream<RecoveryHazard> hazards() {
        return code.durable().behaviors().stream().flatMap(each -> Stream.concat(subclasses(each), recomputed(each)));
    }

    private Stream<RecoveryHazard> subclasses(BehaviorState behavior) {
        var name = behavior.declaration().name().simpleName();
        return methods.stream()
                        .map(SourceMember::body)
                        .anyMatch(body -> body.indexesOf(name).anyMatch(each -> isExtendedAt(body, each)))
                ? Stream.of(new BehaviorSubclass(name, behavior.declaration().origin()))
                : Stream.empty();
    }

    /** An anonymous class that consists of an initializer adds nothing that could be lost. */
    private static boolean isExtendedAt(Tokens body, int name) {
        int start = name;
        while (body.is(start - 1, ".")) {
            start -= 2;
        }
        int open = body.after(name + 1);
        return body.is(start - 1, "extends")
                || body.is(start - 1, "new") && body.is(open, "{") && !body.is(open + 1, "{", "}");
    }

    private Stream<RecoveryHazard> recomputed(BehaviorState behavior) {
        var name = behavior.declaration().name().simpleName();
        var parameters = behavior.restoredFields().stream().map(Field::name).toList();
        return code.source().nestedTypes().stream()
                .filter(each -> each.name().equals(name))
                .flatMap(each -> each.members().stream())
                .filter(each -> each.isConstructorOf(name, parameters))
                .flatMap(constructor -> behavior.restoredFields().stream()
                        .filter(field -> new Derivation(methods).changes(field.name(), constructor.body()))
                        .map(field -> new RecomputedField(name, field.name(), field.origin())));
    }
}
