package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.ForeignCollection;
import dev.casty.processor.model.RecoveryHazard.StaleHolder;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds initial values that are right only for a new actor, although recovery runs the constructor too.
 *
 * @param provided the names of the constructor parameters that are injected
 * @param isShared whether an unpersisted field refers to the value of a persisted one, which is checked elsewhere
 */
record InitializerCheck(ActorCode code, Set<String> provided, BiPredicate<Field, Field> isShared) {

    Stream<RecoveryHazard> hazards() {
        return code.durable().fields().stream().flatMap(each -> each.isPersisted() ? foreign(each) : derived(each));
    }

    /** Recovery refills a final collection in place, even if it belongs to a dependency that all actors share. */
    private Stream<RecoveryHazard> foreign(Field field) {
        return code.flow().construction().assigned(field.name()).stream()
                .filter(each -> field.isFinal() && JdkTypes.isCollection(field.type()) && !each.isCreation())
                .map(each -> each.code().at(0))
                .filter(provided::contains)
                .limit(1)
                .map(dependency -> new ForeignCollection(field.name(), dependency, field.origin()));
    }

    /** A field that is computed from the state in the constructor is computed from the initial state. */
    private Stream<RecoveryHazard> derived(Field unpersisted) {
        var uses = new FieldUses(unpersisted.name(), FieldUses.Shape.CONTAINER);
        var initializers = code.source().construction().toList();
        var inputs = code.durable().persisted().stream()
                .filter(field -> initializers.stream()
                        .anyMatch(each ->
                                uses.valuesAssignedIn(each.tokens()).anyMatch(value -> reads(value, field, each))))
                .filter(code::changes)
                .filter(field -> !isShared.test(unpersisted, field) && !isSetByStartHook(uses));
        return inputs.limit(1).map(field -> new StaleHolder(field.name(), unpersisted.name(), true, field.origin()));
    }

    /** A lambda, a method reference or an anonymous class reads the field later, when it has been recovered. */
    private static boolean reads(Tokens value, Field field, SourceMember initializer) {
        var uses = new FieldUses(field.name(), FieldUses.Shape.CONTAINER);
        int deferred = value.list().contains("{") ? 0 : value.list().indexOf("->");
        var eager = deferred < 0 ? value : value.slice(0, deferred);
        return uses.isReadIn(
                eager, initializer.isMethod() && initializer.parameters().contains(field.name()));
    }

    private boolean isSetByStartHook(FieldUses uses) {
        var methods = code.source().methods(List.of(uses.name()));
        return ClassSource.calledFrom(methods, List.of("OnStart")).stream()
                .anyMatch(each -> uses.isAssignedIn(each.tokens()) || uses.isModifiedIn(each.tokens()));
    }
}
