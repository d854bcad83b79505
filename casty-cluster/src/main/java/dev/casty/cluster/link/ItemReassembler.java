package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reassembles length-prefixed items from the arbitrarily split chunks of a peer's stream. Event loop only. */
final class ItemReassembler {
    private static final int INITIAL_BYTES = 4096;
    private static final int MAX_KEPT_BYTES = 256 * 1024;
    /** The maximum size of a length prefix. */
    private static final int LENGTH_BYTES = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ItemReassembler.class);

    private final int maxItem;
    /** A heap buffer, because decoders read its backing array. */
    private ByteBuf buffer = Unpooled.buffer(INITIAL_BYTES);

    ItemReassembler(int maxItem) {
        this.maxItem = maxItem;
    }

    /**
     * Appends a chunk and passes each complete item to the consumer, as the readable bytes of a buffer that is valid
     * during the call. If handling an item fails, the failure is logged and later items are still delivered. Only a
     * malformed item aborts the stream.
     */
    void add(ByteBuf chunk, Consumer<ByteBuf> items) {
        buffer.writeBytes(chunk);
        int end = buffer.writerIndex();
        for (int length = nextLength(); length > 0; length = nextLength()) {
            int start = buffer.readerIndex();
            int next = start + length;
            // Avoids a slice, which would cost more than decoding a typical item.
            buffer.writerIndex(next);
            try {
                items.accept(buffer);
            } catch (MalformedException e) {
                throw e;
            } catch (RuntimeException | LinkageError e) {
                // A LinkageError occurs if a message class can't be initialized.
                LOG.error(
                        "Failed to handle an item of kind {} from another node; it was dropped."
                                + " Report this as a bug in Casty",
                        buffer.getByte(start),
                        e);
            }
            buffer.setIndex(next, end);
        }
        if (!buffer.isReadable() && buffer.capacity() > MAX_KEPT_BYTES) {
            buffer = Unpooled.buffer(INITIAL_BYTES);
        } else {
            buffer.discardReadBytes();
        }
    }

    /** Reads the length of the next item, or returns 0 if the item is incomplete. */
    private int nextLength() {
        int start = buffer.readerIndex();
        long length = 0;
        for (int at = 0; at < LENGTH_BYTES && buffer.isReadable(); at++) {
            int next = buffer.readByte();
            length |= (long) (next & 0x7f) << (7 * at);
            if (next >= 0) {
                return lengthIfComplete(start, length);
            }
        }
        if (buffer.readerIndex() - start == LENGTH_BYTES) {
            throw new MalformedException("expected an item length of at most " + LENGTH_BYTES + " bytes");
        }
        buffer.readerIndex(start);
        return 0;
    }

    private int lengthIfComplete(int start, long length) {
        if (length < 1 || length > maxItem) {
            throw new MalformedException("expected an item of 1 to " + maxItem + " bytes, found " + length);
        }
        if (buffer.readableBytes() < length) {
            buffer.readerIndex(start);
            return 0;
        }
        return (int) length;
    }

    /** Shrinks the buffer to its content, when little further input is expected. */
    void shrink() {
        buffer = Unpooled.buffer(buffer.readableBytes()).writeBytes(buffer);
    }

    /** Discards any incomplete item. */
    void clear() {
        buffer.clear();
    }
}
