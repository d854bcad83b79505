package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.call.OperationCalls;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.HandlerSources;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Operations;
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
        if (durable.fields().isEmpty() && durable.behaviors().isEmpty()) {
            return durable;
        }
        var files = compilation.names().sourceFiles();
        var source = new ClassSource(
                files,
                each -> OperationCalls.rewriteCertain(compilation, each),
                TypeHierarchy.of(actor).classes(),
                Stream.concat(records(compilation, types), mentioned(compilation, files, actor))
                        .distinct()
                        .toList());
        var code = new ActorCode(durable, types, mutable, source);
        var holders = new HolderCheck(code, new FieldTypes(compilation, actor));
        var orders = new OrderCheck(code);
        var hazards = Stream.of(
                        holders.hazards(),
                        new DuplicationCheck(code).hazards(),
                        orders.hazards(),
                        orders.hazardsOfLoading(),
                        new InitializerCheck(code, provided(actor), holders::holdsFromConstruction).hazards(),
                        new RecordCheck(code).hazards(),
                        new BehaviorCheck(code).hazards(),
                        new ViewCheck(code, HandlerSources.of(compilation, actor)).hazards())
                .flatMap(each -> each)
                .toList();
        return durable.with(holders::sharing, dependents(code), hazards);
    }

    private static Set<String> provided(TypeElement actor) {
        return Declarations.constructorParameters(actor)
                .filter(each -> Annotations.has(each, KnownTypes.PROVIDED))
                .map(each -> each.getSimpleName().toString())
                .collect(Collectors.toSet());
    }

    /** Returns the records that the actor uses. Those of operations are left out, because only some builds see them. */
    private static Stream<TypeElement> records(Compilation compilation, TypeTable types) {
        return types.shapes().keySet().stream()
                .filter(each -> types.shape(each) instanceof TypeShape.Product)
                .flatMap(each -> compilation.find(TypeNames.erased(each).toString()).stream())
                .filter(each -> each.getKind() == ElementKind.RECORD
                        && Operations.actorOf(each).isEmpty())
                .distinct()
                .sorted(Comparator.comparing(Compilation::qualifiedName));
    }

    /** Returns the top-level classes of this compilation that the actor's file names, such as its helpers. */
    private static Stream<TypeElement> mentioned(Compilation compilation, SourceFiles files, TypeElement actor) {
        var words = Set.copyOf(files.tokensOf(actor).list());
        var home = compilation.elements().getPackageOf(actor).getQualifiedName().toString();
        var imports = files.importsOf(actor);
        return compilation.sources().stream()
                .filter(name -> words.contains(name.substring(name.lastIndexOf('.') + 1)))
                .sorted()
                .flatMap(name -> compilation.find(name).stream())
                .filter(type -> {
                    var name = ClassName.get(type);
                    return name.packageName().equals(home)
                            || imports.contains(name.canonicalName())
                            || imports.contains(name.packageName() + ".*");
                });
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
