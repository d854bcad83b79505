package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.StoredTwice;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.Reach;
import dev.casty.processor.read.flow.Site;
import java.util.Collections;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a modifiable object that is part of the state in two places, each of which recovery gives its own copy. */
record DuplicationCheck(ActorCode code) {

    Stream<RecoveryHazard> hazards() {
        return code.mutable().stream()
                .flatMap(field -> Stream.of(inOtherFields(field), inBehaviors(field), inItself(field))
                        .flatMap(each -> each));
    }

    private Stream<RecoveryHazard> inOtherFields(Field field) {
        var fields = code.mutable();
        return fields.subList(fields.indexOf(field) + 1, fields.size()).stream()
                .filter(other -> mayBeChanged(field) || mayBeChanged(other))
                .flatMap(other -> find(
                        field, other.name(), values -> share(values, field, other) || share(values, other, field)));
    }

    private Stream<RecoveryHazard> inBehaviors(Field field) {
        boolean isPossible = code.isModifiable(field.type())
                && code.durable().behaviorFields().anyMatch(each -> code.isModifiable(each.type()));
        return isPossible ? find(field, "", values -> isInBehavior(values, field)) : Stream.empty();
    }

    private Stream<RecoveryHazard> inItself(Field field) {
        return code.isNested(field)
                ? report(
                        field,
                        field.name(),
                        run -> run.hasDuplicateValue(field.name()),
                        path -> path.hasDuplicateValue(field.name()))
                : Stream.empty();
    }

    private Stream<RecoveryHazard> find(Field field, String other, Predicate<Function<String, Reach>> isShared) {
        return report(field, other, run -> isShared.test(run::ever), path -> isShared.test(path::get));
    }

    /** Reports the first method in which sharing is possible at all, and which has a path that ends with it. */
    private Stream<RecoveryHazard> report(
            Field field, String other, Predicate<Fields> isPossible, Predicate<Fields> endsShared) {
        return code.runs()
                .filter(run -> isPossible.test(run) && code.flow().paths(run).anyMatch(endsShared))
                .limit(1)
                .map(run -> new StoredTwice(field.name(), other, run.method(), field.origin()));
    }

    private boolean share(Function<String, Reach> values, Field field, Field other) {
        var one = values.apply(field.name());
        var two = values.apply(other.name());
        if (one.same().stream().anyMatch(each -> two.same().contains(each) && !each.isParts())) {
            // Two final fields are both refilled in place.
            return code.isModifiable(field.type()) && (!field.isFinal() || !other.isFinal());
        }
        boolean changes = code.isModifiable(field.type()) && (code.isModified(field) || code.isNested(other));
        return (changes && meet(one.same(), two.elements(), field, other))
                || (code.isNested(field)
                        && code.haveCommonParts(field, other)
                        && meet(modifiable(one.elements()), two.elements(), field, other));
    }

    /** An element of unknown origin may be as harmless as a string that is in two indexes. */
    private Set<Site> modifiable(Set<Site> elements) {
        return elements.stream()
                .filter(each -> each.isCreation() || each.isParts() || code.isModifiableRecord(each.className()))
                .collect(Collectors.toSet());
    }

    /** Two objects that were taken from a third field are most likely different ones. */
    private static boolean meet(Set<Site> some, Set<Site> more, Field field, Field other) {
        return some.stream()
                .filter(more::contains)
                .anyMatch(each -> !each.isParts() || each.isPartsOf(field.name()) || each.isPartsOf(other.name()));
    }

    private boolean isInBehavior(Function<String, Reach> values, Field field) {
        var value = values.apply(field.name());
        return !Collections.disjoint(
                code.isNested(field)
                        ? Stream.concat(value.same().stream(), modifiable(value.elements()).stream())
                                .toList()
                        : value.same(),
                values.apply(Fields.BEHAVIORS).elements());
    }

    /** The parts of a value are often modified through a local variable, which the source doesn't tie to the field. */
    private boolean mayBeChanged(Field field) {
        return code.isModified(field) || code.isNested(field);
    }
}
