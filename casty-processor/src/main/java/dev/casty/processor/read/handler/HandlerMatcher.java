package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.BehaviorModel.Ambiguous;
import dev.casty.processor.model.BehaviorModel.ByEvent;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Choice;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.BehaviorModel.Unhandled;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.SealedSupertype;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.handler.HandlerReader.DeclaredHandler;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Matches an actor's handlers with its messages. It selects a handler per message in each behavior, and determines each
 * message's reply type across all behaviors.
 */
public final class HandlerMatcher {
    private final List<Operation> operations;
    private final MessageCollector messages;
    private final ReplyResolver replies;
    private final List<HandlerClass> handlerClasses;
    private final List<FollowedType> followed;
    private final List<ResolvedMessage> resolved;

    /** A class and its handlers, before they are matched with messages. */
    public record HandlerClass(Declaration declaration, List<DeclaredHandler> handlers) {
        /** Returns the most specific handlers that accept a message. More than one means that they are ambiguous. */
        List<DeclaredHandler> handlersOf(MessageClass message) {
            var matching =
                    handlers.stream().filter(each -> each.accepts(message)).toList();
            return matching.stream()
                    .filter(each -> matching.stream().noneMatch(other -> each.covers(other) && !other.covers(each)))
                    .toList();
        }
    }

    /** A message and its reply type. */
    private record ResolvedMessage(MessageClass type, ReplyResolver.ResolvedReply reply, Message message) {}

    /** The first element of {@code handlerClasses} must be the base behavior. */
    public HandlerMatcher(
            List<Operation> operations,
            MessageCollector messages,
            ReplyResolver replies,
            List<HandlerClass> handlerClasses,
            List<FollowedType> followed) {
        this.messages = messages;
        this.replies = replies;
        this.handlerClasses = handlerClasses;
        this.followed = followed;
        this.operations = operations;
        this.resolved = Stream.concat(
                        operations.stream().map(this::resolved),
                        messages.ordered().stream().map(this::resolved))
                .toList();
    }

    private ResolvedMessage resolved(Operation operation) {
        var type = MessageClass.ofOperation(operation.record());
        var reply = replies.inferred(type, handlersOf(type));
        var message = new Message(
                operation.record(),
                operation.stableName(),
                operation.aliases(),
                operation.record(),
                List.of(),
                reply.type(),
                reply.source(),
                visibilityOf(operation),
                reply.visibility(),
                operation,
                operation.origin());
        return new ResolvedMessage(type, reply, message);
    }

    /** The records are nested in an interface, and are therefore public. The methods that take one need not be. */
    private Visibility visibilityOf(Operation operation) {
        var actor = handlerClasses.getFirst().declaration();
        boolean isPublic = Stream.of(
                        actor.effectiveVisibility(), operation.visibility(), operation.argumentVisibility())
                .allMatch(Visibility.PUBLIC::equals);
        return isPublic ? Visibility.PUBLIC : Visibility.PACKAGE;
    }

    private ResolvedMessage resolved(MessageCollector.Entry entry) {
        var type = MessageClass.of(entry.element());
        var reply = replies.requested(entry).orElseGet(() -> replies.inferred(type, handlersOf(type)));
        var events = entry.name().equals(FollowedType.EMITTED) ? followed : List.<FollowedType>of();
        var message = new Message(
                entry.name(),
                StableNames.ofClass(entry.element()),
                StableNames.aliases(entry.element()),
                events.size() > 1 ? MessageCollector.wildcards(entry.element()) : entry.type(),
                events,
                reply.type(),
                reply.source(),
                messages.visibility(entry),
                reply.visibility(),
                null,
                entry.origin());
        return new ResolvedMessage(type, reply, message);
    }

    private List<DeclaredHandler> handlersOf(MessageClass message) {
        return handlerClasses.stream()
                .flatMap(each -> each.handlersOf(message).stream())
                .toList();
    }

    /** Returns the sealed types whose instances are all messages, sorted by name. */
    public List<SealedSupertype> supertypes() {
        var records = operations.stream().map(Operation::record).toList();
        var visibility = operations.stream().map(this::visibilityOf).reduce(Visibility.PUBLIC, Visibility::narrower);
        var ofOperations = records.stream()
                .limit(1)
                .map(ClassName::topLevelClassName)
                .map(each -> new SealedSupertype(each, each, visibility, records));
        return Stream.concat(ofOperations, messages.supertypes().stream())
                .sorted(Comparator.comparing(SealedSupertype::name))
                .toList();
    }

    /** Returns the messages, ordered by number. */
    public List<Message> messages() {
        return resolved.stream().map(ResolvedMessage::message).toList();
    }

    /** Returns the behaviors in the order in which they were given. */
    public List<BehaviorModel> behaviors() {
        return handlerClasses.stream().map(this::behavior).toList();
    }

    private BehaviorModel behavior(HandlerClass handlerClass) {
        var handlers = handlerClass.handlers().stream().map(this::handler).toList();
        var cases = resolved.stream()
                .map(each -> new Case(each.message(), choice(handlerClass, handlers, each)))
                .toList();
        return new BehaviorModel(handlerClass.declaration(), handlers, cases);
    }

    private Handler handler(DeclaredHandler declared) {
        return new Handler(
                declared.method(),
                declared.subject().omitted(),
                declared.subject().operation(),
                declared.reply(),
                resolved.stream()
                        .map(ResolvedMessage::type)
                        .filter(declared::accepts)
                        .map(MessageClass::name)
                        .toList(),
                declared.retry(),
                declared.limit(),
                declared.schedule());
    }

    private Choice choice(HandlerClass handlerClass, List<Handler> handlers, ResolvedMessage message) {
        var matching = handlerClass.handlersOf(message.type());
        var chosen = matching.stream()
                .map(each -> new Handled(
                        handlers.get(handlerClass.handlers().indexOf(each)),
                        replies.match(each, message.type(), message.reply())))
                .toList();
        boolean takesEmitted = matching.stream()
                .flatMap(each -> each.message().stream())
                .anyMatch(each -> each.name().equals(FollowedType.EMITTED));
        if (message.message().followsSeveral() && takesEmitted) {
            return new ByEvent(chosen);
        }
        return switch (chosen.size()) {
            case 0 -> new Unhandled();
            case 1 -> chosen.getFirst();
            default -> new Ambiguous(chosen.stream().map(Handled::handler).toList());
        };
    }
}
