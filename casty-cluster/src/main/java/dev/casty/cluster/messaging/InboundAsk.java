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
 */
record InboundAsk(OutboundReplies replies, PeerLink asker, long number, SentCodec reply, long deadline)
        implements RemoteCaller {
    @Override
    public long nanosLeft() {
        return deadline - replies.loop().nanoTime();
    }

    @Override
    public void execute(Runnable task) {
        if (replies.loop().isCurrent()) {
            task.run();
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
