package dev.casty.runtime.actor.turn;

import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.Handlers;
import org.jspecify.annotations.Nullable;

/** How the handler of a message has ended. */
public sealed interface Ending {

    /** The handler has returned without refusing, so what it has done takes effect. */
    sealed interface Returned extends Ending {}

    /** It has returned its reply, which is null for an acknowledgement. */
    record Replied(@Nullable Object reply) implements Returned {}

    /** It has answered through its context, or will answer through a {@code ReplyTo} or a stage. */
    record Answered() implements Returned {}

    record Stashed() implements Returned {}

    /** It is void, and has not given the reply that its message requires. */
    record Unanswered(Handlers<?> handlers) implements Returned {
        public String describe(Receiver actor, Object message) {
            int index = handlers.numberOf(message);
            return actor.path() + " did not answer " + Descriptions.name(message) + ": " + handlers.name() + "."
                    + handlers.handlerOf(index)
                    + " is void, so it must call ctx.reply(...) or ctx.refuse(...) for a message whose reply type is "
                    + actor.actorType().messages().replyOf(index).getSimpleName();
        }
    }

    /** It has refused the message. The cause is usually a {@link DeclaredRefusal}. */
    record Refused(Throwable cause) implements Ending {}

    /** The current behavior has no handler. The text is the message of the caller's exception. */
    record Unhandled(String text) implements Ending {}

    /** It has thrown an exception that is no refusal, or its change can't be encoded. */
    record Failed(Throwable cause) implements Ending {}

    /** Returns the exception if the message was not handled, and otherwise null. */
    default @Nullable Throwable failure() {
        return switch (this) {
            case Returned _ -> null;
            case Refused(var cause) -> DeclaredRefusal.unwrap(cause);
            case Unhandled(var text) -> new UnhandledMessageException(text);
            case Failed(var cause) -> cause;
        };
    }
}
