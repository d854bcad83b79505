package dev.casty.cluster.messaging;

import dev.casty.ActorFailedException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReplyTo} received from another node, which sends the reply back to the asker there.
 *
 * @param replies sends the reply
 * @param link the link to the asker's node
 * @param number the asker's export number on that node
 * @param table the replies that the asker accepts
 */
public record RemoteAsker(OutboundReplies replies, PeerLink link, long number, MessageTable table)
        implements ReplyTo<Object> {
    @Override
    public void send(@Nullable Object reply) {
        replies.local()
                .whenDurable(new Sending(
                        this, Objects.requireNonNullElse(reply, "null"), () -> replies.replyTo(this, reply)));
    }

    @Override
    public void fail(Throwable cause) {
        Objects.requireNonNull(cause, "cause");
        var failure = cause instanceof DeclaredRefusal refusal
                ? refusal.toException()
                : new ActorFailedException(
                        "the ask was answered with a failure: " + Descriptions.describe(cause), cause);
        replies.local()
                .whenDurable(new Sending(this, DeclaredRefusal.unwrap(cause), () -> replies.failTo(this, failure)));
    }

    private void drop(Object reply, String reason) {
        replies.local().publish(new SystemEvent.DeadLetter("/asker", reply, reason));
    }

    /** A reply that is held until the handler's state changes are durable. */
    private record Sending(RemoteAsker to, Object reply, BooleanSupplier sender) implements DeferredEffect {
        @Override
        public void release() {
            if (!sender.getAsBoolean()) {
                to.drop(reply, to.link + " was declared dead");
            }
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            to.drop(reply, reason);
        }
    }
}
