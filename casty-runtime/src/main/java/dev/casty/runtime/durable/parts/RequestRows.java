package dev.casty.runtime.durable.parts;

import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.storage.request.RequestRow;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** Converts between an answered {@code once(id)} request and its row. The encodings are part of the stored format. */
public final class RequestRows {
    private static final byte[] ACKNOWLEDGEMENT = {};

    private RequestRows() {}

    /** Returns the row of a request whose receiver has the given stored path. */
    public static RequestRow toRow(String actor, Request request, StoredReply.Encoder encoder) {
        var message = request.message();
        return new RequestRow(
                actor,
                request.key().substring(RequestTable.ID.length()),
                message.type(),
                ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                        .putInt(message.signature())
                        .putLong(message.content())
                        .array(),
                request.reply().isAcknowledgement() ? ACKNOWLEDGEMENT : encoder.encode(request.reply()::write),
                request.expiresMillis());
    }

    /** Returns the request in the form in which a state stores it. */
    public static Request toRequest(RequestRow row) {
        return Request.ofId(row.id(), row.expiresMillis(), fingerprintOf(row), replyOf(row));
    }

    private static Fingerprint fingerprintOf(RequestRow row) {
        if (row.fingerprint() == null) {
            return Fingerprint.ofType(row.message());
        }
        var in = ByteBuffer.wrap(row.fingerprint());
        return new Fingerprint(row.message(), in.getInt(), in.getLong());
    }

    private static StoredReply replyOf(RequestRow row) {
        var reply = row.reply();
        if (reply == null) {
            return RequestTable.ERASED;
        }
        return reply.length == 0
                ? StoredReply.ACKNOWLEDGED
                : StoredReply.read(new Unpacker(Unpooled.wrappedBuffer(reply)));
    }
}
