package dev.casty.cluster.messaging;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.RemoteCaller;
import dev.casty.runtime.actor.telemetry.Descriptions;
import org.jspecify.annotations.Nullable;

/**
 * The local proxy for a caller on another node, which sends the outcome of an ask back to that node.
 *
 * @param replies sends the outcome
 * @param asker the link to the caller's node
 * @param number the caller's correlation id
 * @param reply the codec of the reply
 * @param deadline when the ask times out, in event loop time
 * @param order orders the outcome behind the messages to the caller
 * @param actor the {@linkplain ReplyOrder#nameOf name} of the actor that has asked without blocking, or null
 */
record InboundAsk(
        OutboundReplies replies,
        PeerLink asker,
        long number,
        SentCodec reply,
        long deadline,
        ReplyOrder order,
        @Nullable String actor)
        implements RemoteCaller {
    @Override
    public long nanosLeft() {
        return deadline - replies.loop().nanoTime();
    }

    @Override
    public boolean delay(Runnable task) {
        return actor != null && order.delayReply(actor, task);
    }

    @Override
    public void execute(Runnable task) {
        if (delay(task)) {
            return;
        }
        if (replies.loop().isCurrent()) {
            task.run();
        } else if (actor != null) {
            asker.sendBeforeNext(task);
        } else {
            replies.loop().execute(task);
        }
    }

    @Override
    public void sendReply(PendingAsk ask, @Nullable Object outcome) {
        try {
            replies.reply(asker, number, reply, outcome);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            // For example, the reply is too large or one of its accessors threw.
            var text = ask.asked().path() + " answered " + Descriptions.name(ask.message())
                    + " with a reply that can't be sent to another node: "
                    + (e instanceof CodecException ? e.getMessage() : Descriptions.describe(e));
            sendFailure(new ActorFailedException(text, e));
        }
    }

    @Override
    public void sendFailure(AskException failure) {
        replies.refuse(asker, number, failure);
    }

    @Override
    public void sendDeliveryFailure(AskFailure failure) {
        replies.refuseDelivery(asker, number, failure);
    }
}
