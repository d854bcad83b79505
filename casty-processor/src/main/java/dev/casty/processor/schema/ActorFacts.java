package dev.casty.processor.schema;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.CallModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.EventModel.Emits;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.KeyShape;
import dev.casty.processor.model.type.SerializabilityCheck;
import dev.casty.processor.model.type.TypeShape.Alternative;
import dev.casty.processor.model.type.TypeShape.AnyReference;
import dev.casty.processor.model.type.TypeShape.Array;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Reference;
import dev.casty.processor.model.type.TypeShape.Sum;
import dev.casty.processor.model.type.TypeShape.TypedRecipient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts an actor into schema facts that describe the data that journals and other nodes may hold for it. */
public final class ActorFacts {
    private final ActorModel actor;
    private final boolean hasReplies;
    private final String subject;
    private final SerializabilityCheck serializability;
    private final List<Fact> facts = new ArrayList<>();
    private final Set<String> described = new HashSet<>();

    private ActorFacts(ActorModel actor, boolean hasReplies) {
        this(actor, hasReplies, subject(actor), actor.serializability());
    }

    private ActorFacts(ActorModel actor, boolean hasReplies, String subject, SerializabilityCheck serializability) {
        this.actor = actor;
        this.hasReplies = hasReplies;
        this.subject = subject;
        this.serializability = serializability;
    }

    /** Returns the actor's name in a schema. */
    public static String subject(ActorModel actor) {
        return Fact.escaped(actor.stableName());
    }

    /**
     * Returns the facts of an actor, or none if its data never leaves the process. The messages of a durable actor are
     * included because journals store them as reminders and deliveries. Journals also store the events and calls that
     * wait for a keyed actor, even if it is not durable, and the replies to calls and {@code once} requests.
     *
     * @param isClustered whether the program may run on several nodes
     */
    public static Schema of(ActorModel actor, boolean isClustered) {
        var facts = collect(actor, isClustered || actor.expectsStoredMessages());
        if (!actor.operations().operations().isEmpty()) {
            // Any actor may get deliveries, and nothing in a parameter's name suggests that their sender stores it.
            facts.addMessages();
        }
        facts.addKey();
        facts.addRoutes();
        facts.stepTraits().forEach(facts.facts::add);
        if (!isClustered) {
            actor.calls().results().forEach(facts::addCalledMessage);
        }
        return new Schema(facts.facts);
    }

    /**
     * Returns the facts without which a file is out of date. The next update adds the others. An emitter's routes are
     * required only once the file has any, because a valid file may have none.
     */
    public static Schema required(ActorModel actor, boolean isClustered, Schema recorded) {
        var facts = collect(actor, isClustered);
        facts.stepTraits()
                .filter(each -> new StepFacts(recorded, facts.subject, each.name()).requires(each))
                .forEach(facts.facts::add);
        if (recorded.of(facts.subject).stream().anyMatch(each -> each.verb() == Verb.ROUTES)) {
            facts.addRoutes();
            // Removing the last follower adds nothing that needs protection.
            facts.facts.remove(Fact.nothing(facts.subject, Verb.ROUTES));
        }
        return new Schema(facts.facts);
    }

    /** Returns the facts of a durable actor with all messages and replies that its journal may hold, including those of its calls. */
    public static Schema ofJournal(ActorModel actor) {
        var facts = collect(actor, actor.expectsStoredMessages());
        actor.calls().results().forEach(facts::addMessageOfCall);
        return new Schema(facts.facts);
    }

    private static ActorFacts collect(ActorModel actor, boolean withProtocol) {
        var facts = new ActorFacts(actor, withProtocol);
        if (actor.durability() instanceof Durable durable) {
            facts.addState(durable);
            facts.addSteps();
            facts.addKey();
            actor.calls().results().forEach(facts::addCall);
            actor.emits()
                    .events()
                    .forEach(each -> facts.add(facts.subject, Verb.EMITS, each.stableName(), facts.text(each.name())));
        }
        actor.schedules().forEach(each -> facts.add(facts.subject, Verb.SCHEDULES, each.name(), "cron"));
        if (withProtocol || actor.durability() instanceof Durable) {
            facts.addMessages();
            actor.constructors().forEach(facts::addConstructor);
        }
        return facts;
    }

    /** Describes the fields that a migration takes as if they were the actor's state. */
    public static Schema ofInputs(ActorModel actor, Migration migration) {
        var facts = new ActorFacts(actor, false);
        for (var each : migration.inputs(actor.types())) {
            if (migration.isOfSavedState()) {
                facts.add(facts.subject, Verb.SAVES, "", facts.text(each.type()));
            } else {
                facts.add(facts.subject, Verb.KEEPS, each.stableName(), facts.text(each.type()));
            }
        }
        return new Schema(facts.facts);
    }

    private void add(String of, Verb verb, String name, String type) {
        facts.add(new Fact(of, verb, Fact.escaped(name), type));
    }

    // shop.Cart keeps items: Map<String,shop.Cart$Line>
    // shop.Cart becomes Closed: shop.Cart$Closed
    private void addState(Durable durable) {
        if (durable.version() > 1) {
            add(subject, Verb.VERSION, "", String.valueOf(durable.version()));
        }
        if (durable.isCustom()) {
            add(subject, Verb.SAVES, "", text(durable.saves().get(0).returnType()));
        } else if (durable.persisted().isEmpty()) {
            facts.add(Fact.nothing(subject, Verb.KEEPS));
        }
        durable.persisted().forEach(each -> add(subject, Verb.KEEPS, each.stableName(), text(each.type())));
        for (var behavior : durable.behaviors()) {
            var type = behavior.declaration().name().reflectionName();
            add(subject, Verb.BECOMES, behavior.stableName(), type);
            if (behavior.restoredFields().isEmpty()) {
                facts.add(Fact.nothing(type, Verb.HAS));
            }
            behavior.restoredFields().forEach(each -> add(type, Verb.HAS, each.stableName(), text(each.type())));
        }
    }

    // shop.Cart takes shop.Cart$GetTotal: shop.Cart$GetTotal
    // shop.Cart answers shop.Cart$GetTotal: double
    // shop.Audit follows shop.Cart$Event: shop.Cart$Event
    private void addMessages() {
        for (var each : actor.protocol().messages()) {
            if (each.followsSeveral()) {
                each.followed().stream()
                        .filter(event -> serializability.isSerializable(event.message()))
                        .forEach(event -> add(subject, Verb.FOLLOWS, event.stableName(), text(event.name())));
            } else if (serializability.isSerializable(each.type()) && !isBuiltIn(each)) {
                add(subject, Verb.TAKES, each.stableName(), text(each.type()));
                if (hasReplies) {
                    addReply(each);
                }
            }
        }
    }

    /** Every saga takes {@code Resolve}, which the application can't change, so it needs no line. */
    private boolean isBuiltIn(Message message) {
        return !actor.steps().isEmpty() && message.type().equals(SagaModel.RESOLVE);
    }

    // shop.Account routes shop.Account$Paid: shop.Ledger(event.owner)
    private void addRoutes() {
        if (!(actor.emits() instanceof Emits emits)) {
            return;
        }
        int before = facts.size();
        for (var event : emits.events()) {
            for (var follower : emits.followers()) {
                follower.routes().stream()
                        .filter(each -> each.event().equals(event.name()))
                        .map(each -> SchemaRoute.of(follower, each).toString())
                        .forEach(each -> add(subject, Verb.ROUTES, event.stableName(), each));
            }
        }
        if (facts.size() == before) {
            facts.add(Fact.nothing(subject, Verb.ROUTES));
        }
    }

    // shop.TripSaga runs approved: await after car
    private void addSteps() {
        var predecessor = "";
        for (var step : actor.steps()) {
            add(subject, Verb.RUNS, step.name(), step.kind().word() + predecessor);
            predecessor = " after " + step.name();
        }
    }

    // shop.TripSaga runs car: step (undo)
    private Stream<Fact> stepTraits() {
        return actor.steps().stream().flatMap(each -> StepFacts.traits(subject, actor.steps(), each));
    }

    // shop.Trip calls shop.Hotel$Book: shop.Hotel
    private void addCall(CallModel.ResultHandler handler) {
        var receiver = Objects.requireNonNull(handler.receiver(), "receiver");
        add(subject, Verb.CALLS, handler.message().orElseThrow().stableName(), Fact.escaped(receiver.stableName()));
    }

    // shop.Hotel takes shop.Hotel$Book: shop.Hotel$Book
    // shop.Hotel answers shop.Hotel$Book: int
    /** The caller stores the message and the reply, so it describes them if the receiver doesn't. */
    private void addCalledMessage(CallModel.ResultHandler handler) {
        if (!Objects.requireNonNull(handler.receiver(), "receiver").expectsStoredMessages()) {
            addMessageOfCall(handler);
        }
    }

    private void addMessageOfCall(CallModel.ResultHandler handler) {
        var receiver = Objects.requireNonNull(handler.receiver(), "receiver");
        var message = handler.message().orElseThrow();
        var called = new ActorFacts(actor, true, Fact.escaped(receiver.stableName()), receiver.serializability());
        called.add(called.subject, Verb.TAKES, message.stableName(), called.text(message.type()));
        called.addReply(message);
        facts.addAll(called.facts);
    }

    /** Records void replies too, to distinguish them from a file that was written before the program was clustered. */
    private void addReply(Message message) {
        if (message.reply().equals(TypeName.VOID)) {
            add(subject, Verb.ANSWERS, message.stableName(), SchemaType.NO_VALUE);
        } else if (serializability.isSerializable(message.reply())) {
            add(subject, Verb.ANSWERS, message.stableName(), text(message.reply()));
        }
    }

    // shop.Cart needs (userId: String, limit: int)
    private void addConstructor(Constructor constructor) {
        var parameters = constructor.arguments();
        if (constructor.visibility() != Visibility.PRIVATE
                && parameters.stream().allMatch(each -> serializability.isSerializable(each.type()))) {
            add(
                    subject,
                    Verb.NEEDS,
                    "",
                    parameters.stream()
                            .map(each -> Fact.escaped(each.name()) + ": " + text(each.type()))
                            .collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /** Returns the type's name in the schema, and adds the facts that describe its parts. */
    private String text(TypeName declared) {
        var type = TypeNames.upperBound(declared);
        return switch (serializability.types().shape(type)) {
            case Array(var component) -> text(component) + SchemaType.ARRAY;
            case Reference _ -> "ref";
            case AnyReference(var isUnion) -> isUnion ? "UnionRef" : "ActorRef";
            case TypedRecipient(var isAsker, var messages) ->
                isAsker ? "ReplyTo<" + text(messages.get(0).type()) + ">" : "Recipient";
            case Custom custom -> TypeNames.of(TypeNames.erased(type)) + "@" + Fact.escaped(custom.stableName());
            case Plain plain -> plain.name().simpleName() + arguments(plain.arguments());
            case Enumeration(var constants) -> userType(type, Verb.IS, constants, Constant::stableName, _ -> "");
            case Product(var components) ->
                userType(type, Verb.HAS, components, Component::stableName, each -> text(each.type()));
            case Sum sum ->
                userType(type, Verb.PERMITS, sum.alternatives(), Alternative::stableName, each -> text(each.type()));
            default -> type.toString();
        };
    }

    /** Returns the name of a user's type, and adds the facts about its parts when it first occurs. */
    private <P> String userType(
            TypeName type, Verb verb, List<P> parts, Function<P, String> nameOf, Function<P, String> typeOf) {
        var name = userTypeName(type);
        if (described.add(name)) {
            parts.forEach(each -> add(name, verb, nameOf.apply(each), typeOf.apply(each)));
            if (parts.isEmpty() && verb == Verb.HAS) {
                facts.add(Fact.nothing(name, verb));
            }
        }
        return name;
    }

    private String userTypeName(TypeName type) {
        return ((ClassName) TypeNames.erased(type)).reflectionName()
                + (type instanceof ParameterizedTypeName generic ? arguments(generic.typeArguments()) : "");
    }

    private String arguments(List<TypeName> arguments) {
        return arguments.isEmpty() ? "" : arguments.stream().map(this::text).collect(Collectors.joining(",", "<", ">"));
    }

    // shop.Cart keyed cart: (String)
    // shop.Seat keyed seat: (flight:String,row:integer)
    /** Records only what determines the names. The labels of several parts reveal a change of their order. */
    private void addKey() {
        if (actor.key() instanceof KeyModel.Keyed keyed) {
            var parts = actor.keyLeaves().toList();
            add(
                    subject,
                    Verb.KEYED,
                    keyed.prefix().value(),
                    parts.stream()
                            .map(each -> (parts.size() > 1 ? Fact.escaped(each.path()) + ":" : "") + text(each.shape()))
                            .collect(Collectors.joining(",", "(", ")")));
        }
    }

    private static String text(KeyShape shape) {
        return switch (shape) {
            case KeyShape.Whole _ -> "integer";
            case KeyShape.Uuid _ -> "UUID";
            case KeyShape.Choice _ -> "enum";
            default -> "String";
        };
    }
}
