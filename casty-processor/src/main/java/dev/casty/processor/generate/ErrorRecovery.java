package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.BehaviorModel.ByEvent;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Choice;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.BehaviorModel.Unhandled;
import dev.casty.processor.model.Durability.Transient;
import dev.casty.processor.model.EventModel;
import dev.casty.processor.model.Hook;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Message.ReplySource;
import dev.casty.processor.model.Protocol;
import dev.casty.processor.model.SupervisionModel;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.SupervisionModel.Unspecified;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Declaration.Kind;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.TypeTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reduces an actor's model to the parts for which generated code compiles, even if the actor has errors. Without this,
 * {@code CartRef} would be missing and every use of it would be a follow-up error. A valid actor loses only its private
 * constructors.
 */
record ErrorRecovery(ActorModel actor, boolean isValid) {

    static ActorModel of(ActorModel actor, boolean isValid) {
        return new ErrorRecovery(actor, isValid).select();
    }

    private ActorModel select() {
        return new ActorModel(
                actor.declaration(),
                actor.stableName(),
                actor.ref(),
                actor.context(),
                actor.dispatch(),
                protocol(),
                actor.operations(),
                isInstantiable() ? constructors() : List.of(),
                behavior(actor.base()),
                actor.behaviors().stream()
                        .filter(each -> isAccessible(each.declaration()))
                        .map(this::behavior)
                        .toList(),
                hooks(),
                actor.calls(),
                isReadable(actor.supervision()) ? actor.supervision() : new Unspecified(),
                actor.key(),
                actor.hosting(),
                emits(),
                // User code never refers to the generated state and codec classes, so they can be omitted.
                isValid ? actor.views() : List.of(),
                actor.steps(),
                isValid ? actor.durability() : new Transient(),
                isValid ? actor.exceptions() : List.of(),
                isValid ? actor.refusals() : List.of(),
                isValid ? actor.types() : new TypeTable(Map.of()),
                actor.ambiguousNames(),
                actor.resolved(),
                actor.javaLangNames(),
                actor.unqualifiable(),
                warnings(),
                actor.mayShareNames(),
                actor.catchesMissingCodec(),
                actor.kotlinProblems());
    }

    private EventModel emits() {
        if (isValid || !(actor.emits() instanceof EventModel.Emits emits)) {
            return actor.emits();
        }
        return emits.visibility() == Visibility.PRIVATE ? new EventModel.Silent() : emits.withoutFollowers();
    }

    private Protocol protocol() {
        return new Protocol(
                actor.protocol().closed(),
                actor.protocol().members(),
                actor.protocol().messages().stream()
                        .filter(this::isAccessible)
                        .map(ErrorRecovery::message)
                        .toList(),
                actor.protocol().supertypes().stream()
                        .filter(each -> isDeclared(each.name()))
                        .toList());
    }

    private boolean isAccessible(Message message) {
        return message.visibility() != Visibility.PRIVATE && isDeclared(message.name());
    }

    /** The records of the operations are missing if the actor is private, or the name of their interface is taken. */
    private boolean isDeclared(ClassName type) {
        var operations = actor.operations();
        return operations.operations().isEmpty()
                || operations.hasRecords()
                || !type.topLevelClassName().equals(operations.type().name());
    }

    private static boolean isAccessible(Declaration declaration) {
        return declaration.effectiveVisibility() != Visibility.PRIVATE
                && declaration.typeParameters().isEmpty();
    }

    private static Message message(Message message) {
        return message.replyVisibility() != Visibility.PRIVATE
                ? message
                : new Message(
                        message.name(),
                        message.stableName(),
                        message.aliases(),
                        message.type(),
                        message.followed(),
                        TypeName.VOID,
                        ReplySource.NONE,
                        message.visibility(),
                        Visibility.PUBLIC,
                        message.operation(),
                        message.origin());
    }

    private boolean isInstantiable() {
        var declaration = actor.declaration();
        return (declaration.kind() == Kind.CLASS || declaration.kind() == Kind.RECORD)
                && !declaration.isAbstract()
                && !declaration.inner();
    }

    /** Keeps only the first of several constructors that would have the same {@code spec} method. */
    private List<Constructor> constructors() {
        var callable = new ArrayList<Constructor>();
        for (var each : actor.constructors()) {
            if (isCallable(each) && callable.stream().noneMatch(each::hasSameSpecAs)) {
                callable.add(each);
            }
        }
        return callable;
    }

    private static boolean isCallable(Constructor constructor) {
        return constructor.visibility() != Visibility.PRIVATE
                && constructor.resolved()
                && constructor.argumentVisibility() != Visibility.PRIVATE
                && constructor.providedParameters().stream().allMatch(ProvidedParameter::isProvidable);
    }

    private BehaviorModel behavior(BehaviorModel behavior) {
        var cases = behavior.cases().stream()
                .filter(each -> isAccessible(each.message()))
                .map(each -> new Case(message(each.message()), choice(each)))
                .toList();
        return new BehaviorModel(behavior.declaration(), behavior.handlers(), cases);
    }

    private Choice choice(Case selected) {
        return switch (selected.choice()) {
            // The arguments of an invalid operation may not match its record.
            case Handled handled when handled.handler().isOperation() -> isValid ? handled : new Unhandled();
            case Handled handled when handled.handler().callable() -> handled;
            case ByEvent byEvent when isValid -> byEvent;
            default -> new Unhandled();
        };
    }

    private List<Hook> hooks() {
        return Stream.of(Hook.Kind.values())
                .flatMap(kind -> actor.hooks(kind).stream()
                        .filter(ErrorRecovery::isCallableHook)
                        .limit(1))
                .toList();
    }

    private static boolean isCallableHook(Hook hook) {
        return hook.callable()
                && (hook.kind() != Hook.Kind.ON_CHILD_FAILURE
                        || hook.method().returnType().equals(RuntimeTypes.DIRECTIVE));
    }

    private static boolean isReadable(SupervisionModel supervision) {
        return switch (supervision) {
            case Unspecified _ -> true;
            case Supervised supervised ->
                Stream.of(supervised.within(), supervised.initial(), supervised.max())
                        .allMatch(each -> each.value() instanceof Parsed);
        };
    }

    /** Generated code can refer to a generic actor class only as a raw type. */
    private Set<String> warnings() {
        var warnings = new TreeSet<>(actor.warnings());
        if (!actor.declaration().typeParameters().isEmpty()) {
            warnings.addAll(Arrays.asList("rawtypes", "unchecked"));
        }
        return warnings;
    }

    /** Returns whether code in a package can refer to a class with this effective visibility. */
    static boolean isAccessibleFrom(String packageName, ClassName type, Visibility visibility) {
        return visibility == Visibility.PUBLIC
                || (visibility != Visibility.PRIVATE && type.packageName().equals(packageName));
    }
}
