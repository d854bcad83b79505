package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.BehaviorSubclass;
import dev.casty.processor.model.RecoveryHazard.RecomputedField;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds behaviors that are not the same after recovery has called their constructor with their stored fields. */
final class BehaviorCheck {
    /** The methods of a value that return a result which is the same when they are called on that result. */
    private static final Pattern IDEMPOTENT = Pattern.compile(
            "clone|stream|trim|strip\\w*|to\\w+|abs|min|max|setScale|truncatedTo|normalize|intern|with\\w+|is\\w+");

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
                .filter(each -> each.name().equals(name)
                        ? each.parameters().equals(parameters)
                        : each.isCompactConstructorOf(name))
                .flatMap(constructor -> behavior.restoredFields().stream()
                        .filter(field -> isComputed(field.name(), constructor.body()))
                        .map(field -> new RecomputedField(name, field.name(), field.origin())));
    }

    /** Copying or validating an argument can be repeated, but arithmetic can't, and neither can ignoring it. */
    private static boolean isComputed(String field, Tokens body) {
        return body.indexesOf(field).anyMatch(each -> {
            var rest = body.from(each + 2);
            return body.is(each + 1, "+=", "-=", "*=", "/=", "++", "--")
                    || body.is(each + 1, "=") && isDerived(field, rest.slice(0, rest.find(";")));
        });
    }

    /** A conditional expression usually supplies a default, which is harmless. */
    private static boolean isDerived(String parameter, Tokens value) {
        if (value.find("?") < value.size()) {
            return false;
        }
        return value.find("+", "-", "*", "/", "!") < value.size()
                || value.list().stream().anyMatch(each -> each.matches("(add|subtract|multiply|increment)Exact"))
                || value.is(0, parameter)
                        && value.is(1, ".")
                        && !IDEMPOTENT.matcher(value.at(2)).matches()
                || value.size() > 1 && !value.list().contains(parameter);
    }
}
