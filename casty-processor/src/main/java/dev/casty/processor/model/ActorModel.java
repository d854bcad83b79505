package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.AmbiguousName;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.hosting.HostingModel;
import dev.casty.processor.model.hosting.ScheduleModel;
import dev.casty.processor.model.operation.OperationSet;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.KeyShape;
import dev.casty.processor.model.type.SerializabilityCheck;
import dev.casty.processor.model.type.TypeTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes an {@code @Actor} class: its protocol, handlers, hooks, state and the names of its generated classes.
 *
 * @param stableName the name that identifies the actor class in journals and on the wire
 * @param operations the methods that callers invoke by name, each of which is also a message of the protocol
 * @param constructors all constructors in source order, including private ones
 * @param base the initial behavior, made up of the handlers of the actor class itself
 * @param behaviors the nested behaviors, in source order
 * @param hooks the lifecycle hooks; two of the same kind are an error
 * @param calls its result handlers, and how long it remembers requests
 * @param steps the steps of the saga that it was generated for, if any
 * @param exceptions the exceptions that can be sent to remote callers, sorted by name
 * @param refusals the exceptions that it declares as refusals, in source order
 * @param types the structure of all types in the messages, replies, state and exceptions
 * @param ambiguousNames the names of generated classes in its signatures that must be qualified
 * @param resolved whether the compiler resolved all types in signatures and annotations, apart from generated ones. If
 *     not, the compiler reports the error and the processor must not add follow-up errors
 * @param javaLangNames the {@code java.lang} names that are shadowed by a class in the actor's package
 * @param unqualifiable the classes of the unnamed package that generated code uses, and therefore must not hide
 * @param warnings the warnings that generated code must suppress because it uses deprecated declarations
 * @param mayShareNames whether the user declared that another actor may have the same stable names, because no cluster
 *     runs both
 * @param catchesMissingCodec whether its source catches {@code MessageHasNoCodecException}
 * @param kotlinProblems the Kotlin declarations that generated code can't use or can't see
 */
public record ActorModel(
        Declaration declaration,
        String stableName,
        GeneratedName ref,
        GeneratedName context,
        GeneratedName dispatch,
        Protocol protocol,
        OperationSet operations,
        List<Constructor> constructors,
        BehaviorModel base,
        List<BehaviorModel> behaviors,
        List<Hook> hooks,
        CallModel calls,
        SupervisionModel supervision,
        KeyModel key,
        HostingModel hosting,
        EventModel emits,
        List<ViewModel> views,
        List<SagaModel.Step> steps,
        Durability durability,
        List<ExceptionModel> exceptions,
        List<ExceptionModel.Refusal> refusals,
        TypeTable types,
        List<AmbiguousName> ambiguousNames,
        boolean resolved,
        Set<String> javaLangNames,
        Set<String> unqualifiable,
        Set<String> warnings,
        boolean mayShareNames,
        boolean catchesMissingCodec,
        List<KotlinProblem> kotlinProblems) {
    public ActorModel {
        constructors = List.copyOf(constructors);
        behaviors = List.copyOf(behaviors);
        hooks = List.copyOf(hooks);
        exceptions = List.copyOf(exceptions);
        refusals = List.copyOf(refusals);
        ambiguousNames = List.copyOf(ambiguousNames);
        javaLangNames = Set.copyOf(javaLangNames);
        unqualifiable = Set.copyOf(unqualifiable);
        warnings = Set.copyOf(warnings);
        kotlinProblems = List.copyOf(kotlinProblems);
    }

    public ClassName name() {
        return declaration.name();
    }

    public ClassName refClass() {
        return ref.name();
    }

    public ClassName contextClass() {
        return context.name();
    }

    public ClassName dispatchClass() {
        return dispatch.name();
    }

    public String label() {
        return declaration.label();
    }

    /** Returns a formatter for type names as seen from the actor class. */
    public TypeFormatter formatter() {
        return new TypeFormatter(declaration.name());
    }

    /** Returns the name of a message as seen from the actor class, or that of its operation. */
    public String labelOf(Message message) {
        return message.operation() == null ? formatter().label(message.name()) : message.label();
    }

    /** Returns the serializability check for the types that this actor uses. */
    public SerializabilityCheck serializability() {
        return new SerializabilityCheck(types, formatter());
    }

    /** Returns the base behavior, followed by the nested behaviors. */
    public Stream<BehaviorModel> allBehaviors() {
        return Stream.concat(Stream.of(base), behaviors.stream());
    }

    /** Returns the handlers of all behaviors. */
    public Stream<Handler> allHandlers() {
        return allBehaviors().flatMap(each -> each.handlers().stream());
    }

    /** Returns the schedules of all handlers. */
    public List<ScheduleModel> schedules() {
        return allHandlers().flatMap(each -> Stream.ofNullable(each.schedule())).toList();
    }

    /** Returns the message class that a handler takes, or empty if it takes a supertype of several. */
    public Optional<Message> messageOf(Handler handler) {
        return protocol.messages().stream()
                .filter(each ->
                        handler.hasValidMessage() && each.name().equals(TypeNames.erased(handler.messageType())))
                .findFirst();
    }

    /** Returns the handler selections of all behaviors. */
    public Stream<BehaviorModel.Case> allCases() {
        return allBehaviors().flatMap(each -> each.cases().stream());
    }

    /** Returns the handlers that are selected for a message, in all behaviors. */
    public Stream<BehaviorModel.Handled> handlersOf(Message message) {
        return allCases()
                .filter(each -> each.message().name().equals(message.name()))
                .flatMap(each -> each.handled().stream());
    }

    public Stream<ProvidedParameter> providedParameters() {
        return constructors.stream().flatMap(each -> each.providedParameters().stream());
    }

    /** Returns the version of the state, which is 1 if the actor is not durable. */
    public int stateVersion() {
        return durability instanceof Durability.Durable durable ? durable.version() : 1;
    }

    /** Returns the constructors that are not private. */
    public List<Constructor> usableConstructors() {
        return constructors.stream()
                .filter(each -> each.visibility() != Visibility.PRIVATE)
                .toList();
    }

    /** Returns whether the class's own annotations show that journals store its messages and replies. */
    public boolean expectsStoredMessages() {
        return key instanceof KeyModel.Keyed || calls.retention() != null;
    }

    /**
     * Returns whether the class is keyed and not durable, and a new instance can replace an idle one unnoticed. A
     * handler with a {@code ReplyTo} may owe a reply, which would be lost with the instance.
     */
    public boolean isStateless() {
        return key instanceof KeyModel.Keyed keyed
                && keyed.hasOnlyArguments()
                && behaviors.isEmpty()
                && hooks.isEmpty()
                && allHandlers()
                        .flatMap(each -> each.method().parameters().stream())
                        .noneMatch(each -> each.role() == Parameter.Role.REPLY_TO);
    }

    /** Returns whether a durable actor may hold state that restoring its persisted fields would leave stale. */
    public boolean mayHoldDerivedState() {
        return durability instanceof Durability.Durable durable
                && (derivedFields().findAny().isPresent()
                        || durable.behaviors().stream()
                                .anyMatch(each -> each.restoredFields().size()
                                        < each.fields().size()));
    }

    /**
     * Returns the fields of a durable actor that may be derived from its state, because they are neither persisted nor
     * set from a constructor parameter. Which fields a {@code @SaveState} method covers is unknown, so none is exempt.
     */
    public Stream<Durability.Field> derivedFields() {
        return durability instanceof Durability.Durable durable
                ? durable.fields().stream()
                        .filter(each -> durable.isCustom() || !each.isPersisted())
                        .filter(each -> !each.fromConstructor() && !isInjected(each))
                : Stream.empty();
    }

    /** A final field that isn't named after its parameter is recognized by its type. */
    private boolean isInjected(Durability.Field field) {
        return providedParameters()
                .map(ProvidedParameter::parameter)
                .filter(each -> each.type().equals(field.type()))
                .anyMatch(each ->
                        each.name().equals(field.name()) || (field.isFinal() && !JdkTypes.isCollection(field.type())));
    }

    /** Returns the hooks of one kind. A valid actor has at most one. */
    public List<Hook> hooks(Hook.Kind kind) {
        return hooks.stream().filter(each -> each.kind() == kind).toList();
    }

    /** Returns the arguments of the first constructor as the parts of a key. */
    public List<KeyShape.Part> keyParts() {
        return constructors.stream()
                .limit(1)
                .flatMap(each -> each.arguments().stream())
                .map(each -> KeyShape.of(each.name(), each.type(), types))
                .toList();
    }

    /** Returns the parts of the key, with each record replaced by its components. */
    public Stream<KeyShape.Part> keyLeaves() {
        return keyParts().stream().flatMap(KeyShape.Part::leaves);
    }
}
