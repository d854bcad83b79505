package dev.casty.processor.read.handler;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Argument;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.model.operation.OperationSet;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.MarkReader;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/**
 * Reads the operations of an actor from its methods. Their records are not read, because they are generated in the same
 * round as the rest, and those that the compiler may see are from an earlier build.
 */
public final class OperationReader {
    private final Compilation compilation;
    private final TypeReader types;
    private final TypeElement actor;
    private final ClassName type;
    private final StoredAnnotations annotations;

    /** The top-level classes that a record must not hide, because they have no package to be qualified with. */
    private final Set<String> unqualifiable;

    private final Map<ClassName, DeclaredOperation> byRecord = new LinkedHashMap<>();

    /** An operation, with the elements of its method and of its arguments. */
    public record DeclaredOperation(Operation operation, ExecutableElement method, List<VariableElement> arguments) {}

    public OperationReader(Compilation compilation, TypeReader types, TypeElement actor) {
        this.compilation = compilation;
        this.types = types;
        this.actor = actor;
        type = GeneratedNames.name(actor, GeneratedNames.Role.OPERATIONS);
        annotations = new StoredAnnotations(compilation, actor);
        var methods = Operations.in(compilation.elements(), actor);
        unqualifiable = methods.isEmpty() ? Set.of() : unqualifiableIn(methods);
        for (var method : methods) {
            var declared = read(method, actor);
            byRecord.putIfAbsent(declared.operation().record(), declared);
        }
    }

    private Set<String> unqualifiableIn(List<ExecutableElement> methods) {
        var used = new TypeReader(compilation, actor);
        methods.stream().flatMap(each -> each.getParameters().stream()).forEach(each -> used.read(each.asType(), each));
        return used.unqualifiable();
    }

    /** Returns the operations of the actor class, without the later ones of an overloaded name. */
    public List<DeclaredOperation> declared() {
        return List.copyOf(byRecord.values());
    }

    /** Adds the records. Those of an actor that is already compiled are read, because its class file may lack names. */
    public void addRecordsTo(TypeTableReader table) {
        boolean isCompiled = compilation.names().operationsOf(type).isEmpty();
        byRecord.forEach((record, declared) -> compilation
                .find(record.canonicalName())
                .filter(_ -> isCompiled)
                .ifPresentOrElse(
                        each -> table.add(each.asType(), each),
                        () -> table.addOperation(record, declared.method(), declared.arguments())));
    }

    /** Returns whether a class is one of the records, or their interface. */
    public boolean isOwn(ClassName name) {
        return !byRecord.isEmpty() && name.topLevelClassName().equals(type);
    }

    public OperationSet toSet(List<Constructor> constructors) {
        var operations =
                byRecord.values().stream().map(DeclaredOperation::operation).toList();
        return new OperationSet(
                Operations.areEnabledIn(actor),
                compilation.generatedName(actor, GeneratedNames.Role.OPERATIONS),
                types.visibility(actor) != Visibility.PRIVATE,
                operations,
                TypeHierarchy.of(actor).classes().stream()
                        .skip(1)
                        .filter(each ->
                                !Operations.in(compilation.elements(), each).isEmpty())
                        .map(ClassName::get)
                        .findFirst(),
                operations.isEmpty() ? Set.of() : RefSignatures.of(compilation, actor, constructors),
                TypeHierarchy.of(actor).isResolved()
                        && byRecord.values().stream().allMatch(this::isResolved));
    }

    private boolean isResolved(DeclaredOperation declared) {
        return annotations.areResolved(declared.method())
                && declared.operation().arguments().stream().allMatch(Argument::isResolved);
    }

    /** Reads a method of the actor or of one of its behaviors. */
    DeclaredOperation read(ExecutableElement method, TypeElement holder) {
        var parameters = argumentsOf(method, holder);
        var operation = new Operation(
                ClassName.get(holder),
                method.getSimpleName().toString(),
                recordOf(method),
                StableNames.ofOperation(actor, method),
                StableNames.aliasesOfOperation(actor, method),
                parameters.stream().map(each -> argument(method, each)).toList(),
                annotations.of(method),
                deprecationOf(method),
                Declarations.visibility(method),
                types.origin(method));
        return new DeclaredOperation(operation, method, parameters);
    }

    /** Returns the role of a parameter that is not a context. */
    static Role roleOf(TypeName erased) {
        return erased.equals(KnownTypes.REPLY_TO) ? Role.REPLY_TO : Role.ARGUMENT;
    }

    private List<VariableElement> argumentsOf(ExecutableElement method, TypeElement holder) {
        var context = GeneratedNames.name(actor, GeneratedNames.Role.CONTEXT);
        var parameters = new MethodReader(compilation, types, holder, context)
                .read(method, OperationReader::roleOf)
                .parameters();
        return IntStream.range(0, parameters.size())
                .filter(at -> parameters.get(at).role() == Role.ARGUMENT)
                .<VariableElement>mapToObj(method.getParameters()::get)
                .toList();
    }

    private ClassName recordOf(ExecutableElement method) {
        var names = new NameAllocator();
        names.newName(type.simpleName());
        unqualifiable.forEach(names::newName);
        return type.nestedClass(names.newName(StableNames.capitalized(method.getSimpleName())));
    }

    private Argument argument(ExecutableElement method, VariableElement parameter) {
        var use = types.read(parameter.asType(), parameter);
        return new Argument(
                parameter.getSimpleName().toString(),
                use.name(),
                use.resolved() ? use.visibility() : Visibility.PUBLIC,
                compilation
                        .classOf(parameter.asType())
                        .map(StableNames::ofClass)
                        .orElse(""),
                annotations.of(parameter),
                MarkReader.isSensitive(parameter),
                method.isVarArgs() && parameter.equals(method.getParameters().getLast()),
                Annotations.has(parameter, KnownTypes.PROVIDED),
                use.resolved() && annotations.areResolved(parameter),
                types.origin(parameter));
    }

    private Optional<AnnotationSpec> deprecationOf(ExecutableElement method) {
        if (!compilation.elements().isDeprecated(method)) {
            return Optional.empty();
        }
        return Optional.of(Annotations.find(method, ClassName.get(Deprecated.class))
                .map(AnnotationSpec::get)
                .orElseGet(() -> AnnotationSpec.builder(Deprecated.class).build()));
    }
}
