package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.StoredTwice;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.Reach;
import dev.casty.processor.read.flow.Site;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds a collection or array that is part of the state in two places, each of which recovery gives its own copy. */
final class DuplicationCheck {
    private final ActorCode code;
    private final Set<Set<String>> reported = new HashSet<>();

    DuplicationCheck(ActorCode code) {
        this.code = code;
    }

    Stream<RecoveryHazard> hazards() {
        var containers = code.mutable().stream()
                .filter(each -> code.isContainer(each.type()))
                .toList();
        var found = Stream.<RecoveryHazard>builder();
        code.runs()
                .forEach(run -> run.exits()
                        .forEach(exit -> containers.forEach(field -> {
                            containers.stream()
                                    .filter(other -> !other.equals(field) && shares(run, exit, field, other))
                                    .filter(other ->
                                            isChanged(field, other) && reported.add(Set.of(field.name(), other.name())))
                                    .forEach(other -> found.add(
                                            new StoredTwice(field.name(), other.name(), run.method(), field.origin())));
                            if (isInBehavior(exit, field) && reported.add(Set.of(field.name()))) {
                                found.add(new StoredTwice(field.name(), "", run.method(), field.origin()));
                            }
                        })));
        return found.build();
    }

    private boolean shares(Fields run, Map<String, Reach> exit, Field field, Field other) {
        var one = exit.get(field.name());
        var two = exit.get(other.name());
        if (one == null || two == null) {
            return false;
        }
        if (one.same().stream().anyMatch(each -> two.same().contains(each) && isOneObject(each, run))) {
            return !field.isFinal() || !other.isFinal(); // two final fields are both refilled in place
        }
        return code.isNested(other)
                && (one.same().stream().anyMatch(two.elements()::contains)
                        || code.isNested(field)
                                && one.elements().stream()
                                        .filter(Site::isCreation)
                                        .anyMatch(two.elements()::contains));
    }

    /** The parts of a field's value are many objects, so two fields that each get one may still get different ones. */
    private boolean isOneObject(Site site, Fields run) {
        return code.durable().fields().stream().noneMatch(each -> run.parts(each.name()) == site);
    }

    private boolean isChanged(Field field, Field other) {
        return !field.name().equals(other.name()) && (code.isModified(field) || code.isModified(other));
    }

    private boolean isInBehavior(Map<String, Reach> exit, Field field) {
        var value = exit.get(field.name());
        var behaviors = exit.get(Fields.BEHAVIORS);
        return value != null
                && behaviors != null
                && !Collections.disjoint(value.same(), behaviors.all())
                && code.durable().behaviors().stream()
                        .flatMap(each -> each.restoredFields().stream())
                        .anyMatch(each -> code.isContainer(each.type()));
    }
}
