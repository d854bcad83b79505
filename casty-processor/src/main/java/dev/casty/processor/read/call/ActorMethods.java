package dev.casty.processor.read.call;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.OperationRecord;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** The methods that an actor's ref has, or will have. They are read from the actor's handlers, which are never stale. */
record ActorMethods(SourceTypes types, TypeElement actor) {
    List<ExecutableElement> operations() {
        return Operations.in(types.compilation().elements(), actor);
    }

    Optional<ExecutableElement> operation(String name) {
        return operations().stream()
                .filter(each -> each.getSimpleName().contentEquals(name))
                .findFirst();
    }

    List<? extends VariableElement> arguments(ExecutableElement operation) {
        return operation.getParameters().stream()
                .filter(each ->
                        !is(types.of(each), KnownTypes.ACTOR_CONTEXT) && !is(types.of(each), KnownTypes.REPLY_TO))
                .toList();
    }

    ClassName operationsInterface() {
        return GeneratedNames.name(actor, GeneratedNames.Role.OPERATIONS);
    }

    /** The name of a record has an underscore if it would hide another class. */
    ClassName recordOf(ExecutableElement operation) {
        var name = StableNames.capitalized(operation.getSimpleName());
        return Stream.of(name, name + "_")
                .map(operationsInterface()::nestedClass)
                .filter(each -> types.compilation().find(each.canonicalName()).isPresent())
                .findFirst()
                .orElse(operationsInterface().nestedClass(name));
    }

    /** Returns the type of a component of an operation's record. */
    SourceType component(OperationRecord record, String name) {
        return handlerOf(record).stream()
                .flatMap(each -> each.getParameters().stream())
                .filter(each -> each.getSimpleName().contentEquals(name))
                .map(types::of)
                .findFirst()
                .orElse(Other.UNKNOWN);
    }

    Stream<ExecutableElement> handlers() {
        return Members.annotated(
                        Members.of(types.compilation().elements(), actor, TypeHierarchy.of(actor)), KnownTypes.ON)
                .map(Members.Member::method);
    }

    /** Returns the result of an ask with a message of this type. */
    SourceType replyTo(SourceType message) {
        types.compilation().recordInput(actor);
        return handlerOf(message).map(this::replyOf).orElse(Other.UNKNOWN);
    }

    private Optional<ExecutableElement> handlerOf(SourceType message) {
        return switch (message) {
            case OperationRecord record ->
                operations().stream()
                        .filter(each -> recordOf(each).simpleName().equals(record.name()))
                        .findFirst();
            case Declared declared ->
                handlers()
                        .filter(each -> !Operations.isDeclaredAsOne(each) && takes(each, declared.element()))
                        .findFirst();
            default -> Optional.empty();
        };
    }

    private boolean takes(ExecutableElement handler, TypeElement message) {
        var compilation = types.compilation();
        return Stream.concat(
                        Operations.namedMessage(handler).flatMap(compilation::classIn).stream(),
                        handler.getParameters().stream().flatMap(each -> compilation.classOf(each.asType()).stream()))
                .anyMatch(message::equals);
    }

    SourceType replyOf(ExecutableElement handler) {
        var returned = types.of(handler.getReturnType(), handler, Map.of());
        return Stream.concat(
                        handler.getParameters().stream().map(types::of).filter(each -> is(each, KnownTypes.REPLY_TO)),
                        Stream.of(returned).filter(each -> is(each, KnownTypes.COMPLETION_STAGE)))
                .map(each -> ((Declared) each).argument(0))
                .findFirst()
                .orElse(returned);
    }

    static boolean is(SourceType type, ClassName supertype) {
        return type instanceof Declared declared
                && TypeHierarchy.of(declared.element()).contains(supertype);
    }
}
