package dev.casty.processor.read.handler;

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
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.handler.HandlerReader.DeclaredHandler;
import java.util.List;

/**
 * Matches an actor's handlers with its messages. It selects a handler per message in each behavior, and determines each
 * message's reply type across all behaviors.
 */
public final class HandlerMatcher {
    private final MessageCollector messages;
    private final ReplyResolver replies;
    private final List<HandlerClass> handlerClasses;
    private final List<FollowedType> followed;
    private final List<ResolvedMessage> resolved;

    /** A class and its handlers, before they are matched with messages. */
    public record HandlerClass(Declaration declaration, List<DeclaredHandler> handlers) {
        /** Returns the most specific handlers that accept a message. More than one means that they are ambiguous. */
        List<DeclaredHandler> handlersOf(MessageCollector.Entry message) {
            var matching = handlers.stream()
                    .filter(each -> each.accepts(message.hierarchy()))
                    .toList();
            return matching.stream()
                    .filter(each -> matching.stream().noneMatch(other -> each.covers(other) && !other.covers(each)))
                    .toList();
        }
    }

    /** A message and its reply type. */
    private record ResolvedMessage(MessageCollector.Entry entry, ReplyResolver.ResolvedReply reply, Message message) {}

    /** The first element of {@code handlerClasses} must be the base behavior. */
    public HandlerMatcher(
            MessageCollector messages,
            ReplyResolver replies,
            List<HandlerClass> handlerClasses,
            List<FollowedType> followed) {
        this.messages = messages;
        this.replies = replies;
        this.handlerClasses = handlerClasses;
        this.followed = followed;
        this.resolved = messages.ordered().stream().map(this::resolved).toList();
    }

    private ResolvedMessage resolved(MessageCollector.Entry entry) {
        var handlers = handlerClasses.stream()
                .flatMap(each -> each.handlersOf(entry).stream())
                .toList();
        var reply = replies.resolve(entry, handlers);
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
                entry.origin());
        return new ResolvedMessage(entry, reply, message);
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
                declared.reply(),
                declared.message().map(each -> messages.subtypesOf(each.name())).orElse(List.of()),
                declared.retry(),
                declared.limit());
    }

    private Choice choice(HandlerClass handlerClass, List<Handler> handlers, ResolvedMessage message) {
        var matching = handlerClass.handlersOf(message.entry());
        var chosen = matching.stream()
                .map(each -> new Handled(
                        handlers.get(handlerClass.handlers().indexOf(each)),
                        replies.match(each, message.entry(), message.reply())))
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
