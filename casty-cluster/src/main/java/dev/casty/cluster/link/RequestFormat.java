package dev.casty.cluster.link;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The headers of the items that carry a request and its response. The body follows the header, and is the same in every
 * format. The body of a failure is its reason in UTF-8.
 */
interface RequestFormat {
    /** The format of protocol 2. A request has its id and kind, and a response its id and whether it has succeeded. */
    RequestFormat CURRENT = new RequestFormat() {
        @Override
        public void writeRequest(ByteBuf out, long id, RequestKind kind) {
            Primitives.writeVarint(out.writeByte(ItemKind.REQUEST), id);
            out.writeByte(kind.code);
        }

        @Override
        public RequestHeader readRequest(ByteBuf in) {
            return new RequestHeader(Primitives.readVarint(in), RequestKind.of(Primitives.readByte(in)));
        }

        @Override
        public void writeResponse(ByteBuf out, long id, boolean hasSucceeded) {
            Primitives.writeVarint(out.writeByte(ItemKind.RESPONSE), id);
            out.writeBoolean(hasSucceeded);
        }

        @Override
        public ResponseHeader readResponse(ByteBuf in) {
            return new ResponseHeader(Primitives.readVarint(in), Primitives.readByte(in) != 0);
        }
    };

    /** The kind is null if a later version has introduced it. */
    record RequestHeader(long id, @Nullable RequestKind kind) {}

    record ResponseHeader(long id, boolean hasSucceeded) {}

    /** Writes the item's kind and the header. */
    void writeRequest(ByteBuf out, long id, RequestKind kind);

    /** Reads the header that follows the item's kind. */
    RequestHeader readRequest(ByteBuf in);

    /** Writes the item's kind and the header. */
    void writeResponse(ByteBuf out, long id, boolean hasSucceeded);

    /** Reads the header that follows the item's kind. */
    ResponseHeader readResponse(ByteBuf in);

    /** Returns false if the format has no failures, so that a failed request times out. */
    default boolean reportsFailures() {
        return true;
    }
}
