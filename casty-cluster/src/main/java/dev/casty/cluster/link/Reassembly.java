package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reassembles length-prefixed items from the arbitrarily split chunks of a peer's stream. Event loop only. */
final class Reassembly {
    private static final int FIRST_BYTES = 4096;
    private static final int MAX_KEPT_BYTES = 256 * 1024;
    /** The maximum size of a length prefix. */
    private static final int LENGTH_BYTES = 5;

    private static final Logger LOG = LoggerFactory.getLogger(Reassembly.class);

    private final int maxItem;
    /** A heap buffer, because decoders read its backing array. */
    private ByteBuf rest = Unpooled.buffer(FIRST_BYTES);

    Reassembly(int maxItem) {
        this.maxItem = maxItem;
    }

    /**
     * Appends a chunk and passes each complete item to the consumer, as the readable bytes of a buffer that is valid
     * during the call. If handling an item fails, the failure is logged and later items are still delivered. Only a
     * malformed item aborts the stream.
     */
    void add(ByteBuf part, Consumer<ByteBuf> items) {
        rest.writeBytes(part);
        int end = rest.writerIndex();
        for (int length = nextLength(); length > 0; length = nextLength()) {
            int start = rest.readerIndex();
            int next = start + length;
            // Avoids a slice, which would cost more than decoding a typical item.
            rest.writerIndex(next);
            try {
                items.accept(rest);
            } catch (MalformedException e) {
                throw e;
            } catch (RuntimeException | LinkageError e) {
                // A LinkageError occurs if a message class can't be initialized.
                LOG.error(
                        "Failed to handle an item of kind {} from another node; it was dropped",
                        rest.getByte(start),
                        e);
            }
            rest.setIndex(next, end);
        }
        if (!rest.isReadable() && rest.capacity() > MAX_KEPT_BYTES) {
            rest = Unpooled.buffer(FIRST_BYTES);
        } else {
            rest.discardReadBytes();
        }
    }

    /** Reads the length of the next item, or returns 0 if the item is incomplete. */
    private int nextLength() {
        int start = rest.readerIndex();
        long length = 0;
        for (int at = 0; at < LENGTH_BYTES && rest.isReadable(); at++) {
            int next = rest.readByte();
            length |= (long) (next & 0x7f) << (7 * at);
            if (next >= 0) {
                return whole(start, length);
            }
        }
        if (rest.readerIndex() - start == LENGTH_BYTES) {
            throw new MalformedException("expected an item length of at most " + LENGTH_BYTES + " bytes");
        }
        rest.readerIndex(start);
        return 0;
    }

    private int whole(int start, long length) {
        if (length < 1 || length > maxItem) {
            throw new MalformedException("expected an item of 1 to " + maxItem + " bytes, found " + length);
        }
        if (rest.readableBytes() < length) {
            rest.readerIndex(start);
            return 0;
        }
        return (int) length;
    }

    /** Shrinks the buffer to its content, when little further input is expected. */
    void shrink() {
        rest = Unpooled.buffer(rest.readableBytes()).writeBytes(rest);
    }

    /** Discards any incomplete item. */
    void clear() {
        rest.clear();
    }
}
