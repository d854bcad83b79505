package dev.casty.runtime.actor.delivery;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/**
 * A bookkeeping message between the two sides of a call, which the runtime answers without a handler. It is sent like
 * the request to close a sequence, so it never starts an incarnation, and a node that doesn't know it rejects it like
 * any unknown message.
 *
 * @param sequence the caller's delivery sequence
 * @param number the call's number in that sequence
 */
public record CallSignal(Kind kind, long sequence, long number) {
    /** The stable name of this message. No class can have it. */
    public static final String NAME = "(call signal)";

    public static final Codec<CallSignal> CODEC = new SignalCodec();

    /** Is sent under the id of a {@code once} request, which is never handled afterward. The answer is true if it has changed the actor. */
    public static final CallSignal FENCE = new CallSignal(Kind.FENCE, 0, 0);

    /** The ordinals are sent between nodes. */
    public enum Kind {
        /** Tells the caller to fetch a deferred reply. The answer is true if the caller has committed an outcome. */
        READY,
        /** Tells the receiver that the caller has committed the outcome of this call. */
        RELEASE,
        /** Like {@link #RELEASE}, for all calls up to this one that were answered at once. */
        RELEASE_UP_TO,
        /** See {@link CallSignal#FENCE}. */
        FENCE
    }

    /** Returns the call's delivery id. */
    public String id() {
        return DeliveryPosition.id(sequence, number);
    }

    private static final class SignalCodec implements Codec<CallSignal> {
        private static final int LENGTH = 3;

        @Override
        @SuppressWarnings("EnumOrdinal") // part of the protocol
        public void write(Packer out, CallSignal signal) {
            out.packArrayHeader(LENGTH);
            out.packInt(signal.kind().ordinal());
            out.packLong(signal.sequence());
            out.packLong(signal.number());
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // part of the protocol
        public CallSignal read(Unpacker in) {
            int kind = in.unpackArrayHeader() == LENGTH ? in.unpackInt() : -1;
            if (kind < 0 || kind >= Kind.values().length) {
                throw new CodecException("unknown kind of call signal: " + kind);
            }
            return new CallSignal(Kind.values()[kind], in.unpackLong(), in.unpackLong());
        }
    }
}
