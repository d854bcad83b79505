package dev.casty.cluster.messaging;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.DistantAsker;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.runtime.host.Wording;
import org.jspecify.annotations.Nullable;

/**
 * Who waits on another node for the reply to an ask that has come from there. The outcome is sent there.
 *
 * @param replies what sends it
 * @param asker from where the ask has come
 * @param number by which the asker knows it
 * @param reply how the reply is written
 * @param deadline until when the asker waits, by the clock of the loop
 */
record InboundAsk(OutboundReplies replies, PeerLink asker, long number, SentCodec reply, long deadline)
        implements DistantAsker {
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
    public void answered(PendingAsk ask, @Nullable Object outcome) {
        try {
            replies.reply(asker, number, reply, outcome);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            // Too large, say, or an accessor of the reply's has thrown.
            var text = ask.asked().path() + " answered " + Wording.name(ask.message())
                    + " with what can't be sent to another node: "
                    + (e instanceof CodecException ? e.getMessage() : Wording.describe(e));
            refused(new ActorFailedException(text, e));
        }
    }

    @Override
    public void refused(AskException why) {
        replies.refuse(asker, number, why);
    }

    @Override
    public void undelivered(Failure why) {
        replies.refuseDelivery(asker, number, why);
    }
}
