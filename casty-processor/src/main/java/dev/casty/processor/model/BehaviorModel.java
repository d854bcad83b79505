package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.operation.Operation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a class that has handlers: the actor itself, or a concrete nested class that implements {@code Behavior}.
 *
 * @param handlers its {@code @On} methods in source order, declared ones before inherited ones
 * @param cases the handler selected for each message of the actor, ordered by message number
 */
public record BehaviorModel(Declaration declaration, List<Handler> handlers, List<Case> cases) {

    /** Returns the operations as the class declares them, in source order. */
    public List<Operation> operations() {
        return handlers.stream()
                .flatMap(each -> Stream.ofNullable(each.operation()))
                .toList();
    }

    /** A message and the handler selected for it. */
    public record Case(Message message, Choice choice) {
        /** Returns the handlers that may get the message. */
        public List<Handled> handled() {
            return switch (choice) {
                case Handled handled -> List.of(handled);
                case ByEvent(var handlers) -> handlers;
                default -> List.of();
            };
        }
    }

    /** The result of selecting a handler for a message. */
    public sealed interface Choice {}

    /** One handler is more specific than all others. */
    public record Handled(Handler handler, ReplyMatch replyMatch) implements Choice {}

    /** The handlers take {@code Emitted} with unrelated event types, and the event selects one at run time. */
    public record ByEvent(List<Handled> handlers) implements Choice {}

    /** Several handlers match and none is the most specific. They are ordered as in {@link BehaviorModel#handlers}. */
    public record Ambiguous(List<Handler> handlers) implements Choice {}

    /** No handler matches, which is an error in a closed protocol. */
    public record Unhandled() implements Choice {}

    /** How a handler's reply type relates to the message's reply type. */
    public enum ReplyMatch {
        /** The handler replies with the message's reply type or, for a {@code Request}, with a subtype of it. */
        MATCHES,
        /** A {@code void} fallback handles a message that expects a reply, so it must call {@code ctx.reply}. */
        VOID_FALLBACK,
        /** The types differ, which is an error. */
        MISMATCH
    }
}
