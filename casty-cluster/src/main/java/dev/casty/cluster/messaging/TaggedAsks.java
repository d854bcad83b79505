package dev.casty.cluster.messaging;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.storage.StableHash;

/**
 * The wire format of the asks that have a {@link RequestTag}: {@code once} requests and calls.
 *
 * <p>Such an ask names a reserved message id, and wraps the real id, the tag and the message in one array. A node that
 * predates tags answers that it doesn't know the message, so it never handles one without its guarantees.
 */
final class TaggedAsks {
    /** The hashed string is part of the wire protocol. */
    static final long MESSAGE_ID = StableHash.of("(a once request or a call)");

    private static final int ASK_PARTS = 5;
    private static final int REPLY_PARTS = 1;
    private static final int STATUS_PARTS = 2;

    private TaggedAsks() {}

    /** The values that precede the message. */
    record Header(long messageId, RequestTag tag) {}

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
        return new Header(messageId, new RequestTag(kind, in.unpackString(), in.unpackLong()));
    }

    /** Extends the codec of a reply to cover a {@link RequestStatus}. */
    static SentCodec withStatus(SentCodec reply) {
        return new SentCodec(reply.type(), new Codec<>() {
            @Override
            @SuppressWarnings("EnumOrdinal") // part of the protocol
            public void write(Packer out, Object value) {
                if (value instanceof RequestStatus status) {
                    out.packArrayHeader(STATUS_PARTS);
                    out.packInt(status.kind().ordinal());
                    out.packString(status.text());
                } else {
                    out.packArrayHeader(REPLY_PARTS);
                    reply.write(out, value);
                }
            }

            @Override
            public Object read(Unpacker in) {
                return in.unpackArrayHeader() == REPLY_PARTS
                        ? reply.read(in)
                        : new RequestStatus(constant(RequestStatus.Kind.values(), in.unpackInt()), in.unpackString());
            }
        });
    }

    private static <E> E constant(E[] constants, int ordinal) {
        if (ordinal < 0 || ordinal >= constants.length) {
            throw new CodecException("unknown kind of request or status: " + ordinal);
        }
        return constants[ordinal];
    }
}
