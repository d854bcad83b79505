package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.RecomputedComponent;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.read.source.SourceMember;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds records in the state that change when they are stored through their accessors and created again. */
final class RecordCheck {
    private final ActorCode code;
    private final Set<String> seen = new HashSet<>();

    RecordCheck(ActorCode code) {
        this.code = code;
    }

    Stream<RecoveryHazard> hazards() {
        return code.durable().persisted().stream()
                .flatMap(field -> recordsIn(field).flatMap(each -> check(each, field)));
    }

    private Stream<SourceMember> recordsIn(Field field) {
        return code.storedTypes(field.type()).stream()
                .filter(each -> code.types().shape(each) instanceof TypeShape.Product)
                .flatMap(each -> TypeNames.erased(each) instanceof ClassName name
                        ? Stream.of(name.simpleName())
                        : Stream.empty())
                .filter(seen::add)
                .flatMap(name -> code.source().knownTypes().stream()
                        .filter(each -> each.name().equals(name) && each.hasKeyword("record"))
                        .limit(1));
    }

    private static Stream<RecoveryHazard> check(SourceMember record, Field field) {
        var members = record.members();
        var components = record.parameters();
        var derivation = new Derivation(
                components, members.stream().filter(SourceMember::isMethod).toList());
        return components.stream()
                .filter(component -> members.stream()
                        .anyMatch(each -> each.isConstructorOf(record.name(), components)
                                ? derivation.changes(component, each.body())
                                : each.isMethod()
                                        && each.name().equals(component)
                                        && each.parameters().isEmpty()
                                        && Derivation.returnsCalculated(component, each.body())))
                .map(component -> new RecomputedComponent(record.name(), component, field.origin()));
    }
}
