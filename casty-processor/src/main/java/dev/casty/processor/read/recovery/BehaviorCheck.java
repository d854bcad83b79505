package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.BehaviorSubclass;
import dev.casty.processor.model.RecoveryHazard.ConstructorUsesActor;
import dev.casty.processor.model.RecoveryHazard.RecomputedField;
import dev.casty.processor.read.flow.Statements;
import dev.casty.processor.read.source.FieldUses;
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
        methods = code.source().methodsWithNested().toList();
    }

    Stream<RecoveryHazard> hazards() {
        return code.durable().behaviors().stream()
                .flatMap(each -> Stream.of(subclasses(each), recomputed(each), dependentOnActor(each))
                        .flatMap(found -> found));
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
                || (body.is(start - 1, "new") && body.is(open, "{") && !body.is(open + 1, "{", "}"));
    }

    private Stream<RecoveryHazard> recomputed(BehaviorState behavior) {
        var name = behavior.declaration().name().simpleName();
        var parameters = behavior.restoredFields().stream().map(Field::name).toList();
        return code.source().nestedTypes().stream()
                .filter(each -> each.name().equals(name))
                .flatMap(each -> each.members().stream())
                .filter(each -> each.isConstructorOf(name, parameters))
                .flatMap(constructor -> behavior.restoredFields().stream()
                        .filter(field -> new Derivation(parameters, methods).changes(field.name(), constructor.body()))
                        .map(field -> new RecomputedField(name, field.name(), field.origin())));
    }

    /** Only an inner class has access to the actor's fields. */
    private Stream<RecoveryHazard> dependentOnActor(BehaviorState behavior) {
        var name = behavior.declaration().name().simpleName();
        var ownFields = behavior.fields().stream().map(Field::name).toList();
        var stored = behavior.restoredFields().stream().map(Field::name).toList();
        return methods.stream()
                .filter(each -> behavior.declaration().inner() && each.isConstructorOf(name, stored))
                .flatMap(constructor -> code.durable().persisted().stream()
                        .filter(field -> !ownFields.contains(field.name())
                                && isUnrepeatable(constructor.body(), field, behavior)))
                .limit(1)
                .map(field -> new ConstructorUsesActor(
                        name, field.name(), behavior.declaration().origin()));
    }

    private static boolean isLookup(Tokens statement) {
        return statement.list().stream().anyMatch(each -> each.endsWith("IfAbsent"));
    }

    /**
     * Recovery reverts what a constructor does to a simple field, but it can't revert a change inside a value, or
     * correct a decision or a result that depends on a field which has changed since.
     */
    private boolean isUnrepeatable(Tokens constructor, Field field, BehaviorState behavior) {
        var stored = behavior.restoredFields().stream().map(Field::name).toList();
        var uses = new FieldUses(field.name(), FieldUses.Shape.CONTAINER);
        var readers = Statements.in(constructor).stream()
                .filter(each -> uses.isReadIn(each, false) && !each.is(0, field.name()))
                .toList();
        boolean modifies = Statements.in(constructor).stream()
                .anyMatch(each -> uses.isAssignedIn(each) || (uses.isModifiedIn(each) && !isLookup(each)));
        if (modifies) {
            boolean isOwnValue = uses.valuesAssignedIn(constructor)
                    .anyMatch(value -> behavior.fields().stream().anyMatch(each -> value.is(0, each.name())));
            return !readers.isEmpty()
                    || code.isNested(field)
                    || (code.mutable().contains(field) && (field.isFinal() || isOwnValue));
        }
        return code.changes(field)
                && readers.stream()
                        .anyMatch(each -> each.is(0, "if") || stored.contains(each.at(each.is(0, "this") ? 2 : 0)));
    }
}
