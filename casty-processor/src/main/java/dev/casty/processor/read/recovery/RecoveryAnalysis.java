package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceFiles;
import dev.casty.processor.read.source.SourceMember;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/** The entry point of the analysis. */
public final class RecoveryAnalysis {
    private RecoveryAnalysis() {}

    /** Returns the state with the sharing of each field, and with its hazards. */
    public static Durable apply(Compilation compilation, TypeElement actor, Durable durable, TypeTable types) {
        var mutable = durable.persisted().stream()
                .filter(each -> !Immutability.isImmutable(types, each.type()))
                .toList();
        if (mutable.isEmpty() && durable.behaviors().isEmpty()) {
            return durable;
        }
        var files = new SourceFiles(compilation.elements());
        var source = new ClassSource(files, TypeHierarchy.of(actor).classes(), records(compilation, types));
        var code = new ActorCode(durable, types, mutable, source);
        var holders = new HolderCheck(code, new FieldTypes(compilation, files, actor));
        var hazards = Stream.of(
                        holders.hazards(),
                        new DuplicationCheck(code).hazards(),
                        new OrderCheck(code).hazards(),
                        new BehaviorCheck(code).hazards())
                .flatMap(each -> each)
                .toList();
        return durable.with(holders::sharing, dependents(code), hazards);
    }

    /** Returns the records that may contain collections, as far as their source is Java. */
    private static List<TypeElement> records(Compilation compilation, TypeTable types) {
        return types.shapes().keySet().stream()
                .filter(each ->
                        types.shape(each) instanceof TypeShape.Product && !Immutability.isImmutable(types, each))
                .flatMap(each -> Stream.ofNullable(compilation
                        .elements()
                        .getTypeElement(TypeNames.erased(each).toString())))
                .filter(each -> each.getKind() == ElementKind.RECORD)
                .distinct()
                .sorted(Comparator.comparing(Compilation::qualifiedName))
                .toList();
    }

    /** Returns the collections whose comparator or overridden methods may read other fields while they are refilled. */
    private static Set<String> dependents(ActorCode code) {
        var members = Stream.concat(
                        code.durable().persisted().stream().map(Field::name),
                        code.source().methods(List.of()).stream().map(SourceMember::name))
                .toList();
        return code.mutable().stream()
                .map(Field::name)
                .filter(field -> code.flow().construction().assigned(field).stream()
                        .anyMatch(site -> members.stream().anyMatch(site::mentions)))
                .collect(Collectors.toSet());
    }
}
