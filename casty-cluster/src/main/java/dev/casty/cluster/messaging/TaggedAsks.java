package dev.casty.cluster.messaging;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.ExceptionChains;
import dev.casty.runtime.storage.StableHash;
import dev.casty.spi.MessageCodecs;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of the asks that have a {@link RequestTag}: {@code once} requests and calls.
 *
 * <p>Such an ask names a reserved message id, and wraps the real id, the tag and the message in one array.
 */
final class TaggedAsks {
    /** The hashed string is part of the wire protocol. */
    static final long MESSAGE_ID = StableHash.of("(a once request or a call)");

    private static final int ASK_PARTS = 5;
    private static final int REPLY_PARTS = 1;
    private static final int STATUS_PARTS = 2;
    /** A status with the exception of a refusal.  */
    private static final int REFUSAL_PARTS = 5;

    private TaggedAsks() {}

    /** The values that precede the message. */
    record Header(long messageId, RequestTag.Kind kind, String name, long number) {}

    @SuppressWarnings("EnumOrdinal") // part of the protocol
    static void writeHeader(Packer out, long messageId, RequestTag tag) {
        out.packArrayHeader(ASK_PARTS);
        out.packLong(messageId);
        out.packInt(tag.kind().ordinal());
        out.packString(tag.name());
        out.packLong(tag.number());
    }

    /**
     * Reads the header, and leaves the unpacker at the message.
     *
     * @param isDelivery whether the ask has a delivery's position, as every call must and no other request may
     */
    static Header readHeader(Unpacker in, boolean isDelivery) {
        if (in.unpackArrayHeader() != ASK_PARTS) {
            throw new CodecException("expected a request with " + ASK_PARTS + " parts");
        }
        long messageId = in.unpackLong();
        var kind = constant(RequestTag.Kind.values(), in.unpackInt());
        if (isDelivery == (kind == RequestTag.Kind.ID || kind == RequestTag.Kind.SOURCE)) {
            throw new CodecException("a call must be a delivery, and a once request must not");
        }
        return new Header(messageId, kind, in.unpackString(), in.unpackLong());
    }

    /** Extends the codec of a reply to cover a {@link RequestStatus}. */
    static SentCodec withStatus(SentCodec reply) {
        return new SentCodec(reply.type(), new Codec<>() {
            @Override
            @SuppressWarnings("EnumOrdinal") // part of the protocol
            public void write(Packer out, Object value) {
                if (value instanceof RequestStatus status) {
                    var refusal = status.refusal();
                    out.packArrayHeader((refusal == null ? STATUS_PARTS : REFUSAL_PARTS) + (status.hasAsked() ? 1 : 0));
                    out.packInt(status.kind().ordinal());
                    out.packString(status.text());
                    if (refusal != null) {
                        writeRefusal(out, refusal);
                    }
                    if (status.hasAsked()) {
                        out.packBoolean(true);
                    }
                } else {
                    out.packArrayHeader(REPLY_PARTS);
                    reply.write(out, value);
                }
            }

            @Override
            public Object read(Unpacker in) {
                int parts = in.unpackArrayHeader();
                if (parts == REPLY_PARTS) {
                    return reply.read(in);
                }
                var kind = constant(RequestStatus.Kind.values(), in.unpackInt());
                var status = new RequestStatus(kind, in.unpackString(), parts < REFUSAL_PARTS ? null : readRefusal(in));
                boolean hasAsked = parts != STATUS_PARTS && parts != REFUSAL_PARTS && in.unpackBoolean();
                return hasAsked ? status.afterRequest() : status;
            }
        });
    }

    private static void writeRefusal(Packer out, Throwable refusal) {
        var chains = new ExceptionChains(MessageCodecs.NONE, out.surroundings());
        var exception = DeclaredRefusal.unwrap(refusal);
        out.packBoolean(refusal instanceof DeclaredRefusal);
        out.packString(chains.nameOf(exception));
        out.packBinary(chains.encode(exception));
    }

    private static @Nullable Throwable readRefusal(Unpacker in) {
        var chains = new ExceptionChains(MessageCodecs.NONE, in.surroundings());
        boolean isDeclared = in.unpackBoolean();
        var exception = chains.decode(in.unpackString(), in.unpackBinary());
        return isDeclared && exception instanceof RuntimeException declared ? new DeclaredRefusal(declared) : exception;
    }

    private static <E> E constant(E[] constants, int ordinal) {
        if (ordinal < 0 || ordinal >= constants.length) {
            throw new CodecException("unknown kind of request or status: " + ordinal);
        }
        return constants[ordinal];
    }
}
