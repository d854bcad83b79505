package dev.casty.runtime.durable.effects;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.spi.MessageCodecs;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@code once} request or a call, with the conversions to its stored and sent forms.
 *
 * @param reply the handler's reply, or a {@link RequestStatus}
 * @param failure the cause of a refusal, or null
 */
record Answer(@Nullable Object reply, @Nullable Throwable failure) {
    /** Decodes the stored answer to a request. */
    static Answer of(Request known, Activation activation) {
        var reply = known.reply();
        var codecs = activation.type().codecs();
        var surroundings = activation.surroundings();
        int number =
                MessageCodecs.numberOfStored(activation.type(), known.message().type());
        return switch (reply.state()) {
            case DONE -> new Answer(reply.reply(codecs, number, surroundings), null);
            case REFUSED -> {
                if (!known.isCall()) {
                    yield new Answer(null, reply.exception(codecs, surroundings));
                }
                var exception = reply.knownException(codecs, surroundings);
                yield new Answer(new RequestStatus(RequestStatus.Kind.REFUSED, reply.reason(), exception), null);
            }
            case PENDING, NO_REPLY -> new Answer(new RequestStatus(RequestStatus.Kind.NO_REPLY, reply.reason()), null);
        };
    }

    /** Returns this answer with its failure marked, if the actor declares that as a refusal. */
    Answer marked(Activation activation) {
        return failure == null
                ? this
                : new Answer(null, Refusals.mark(activation.type(), failure, activation.system.events()));
    }

    StoredReply encode(boolean isCall, Fingerprint message, Activation activation) {
        var codecs = activation.type().codecs();
        StoredReply.Encoder encoder = activation.persistence.state()::encode;
        if (failure != null) {
            var refusal = StoredReply.refused(failure, codecs, encoder);
            return isCall ? refusal.withNameInSignature() : refusal;
        } else if (reply instanceof RequestStatus status) {
            return StoredReply.none(status.text());
        }
        int number = MessageCodecs.numberOfStored(activation.type(), message.type());
        return number < 0
                ? StoredReply.none(activation.path + " no longer accepts " + message.type())
                : StoredReply.done(reply, codecs, number, encoder);
    }

    /** Returns the effect that sends this answer to an attempt. */
    DeferredEffect sendTo(Ask ask) {
        if (failure == null) {
            return ask.replyEffect(reply);
        }
        ask.notifyListenersOfRefusal(failure); // a stored refusal is a result, and no failed attempt
        if (ask instanceof DeliveredMessage) {
            return ask.replyEffect(RequestStatus.refused(failure));
        }
        return HeldReply.refusal(ask, failure);
    }
}
