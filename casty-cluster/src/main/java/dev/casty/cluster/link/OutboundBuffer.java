package dev.casty.cluster.link;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batches the items that any thread sends to a peer until the event loop takes them. Items are copied in with a length
 * prefix, so one loop task handles everything that has accumulated.
 */
final class OutboundBuffer {
    private static final int INITIAL_BYTES = 1024;
    private static final int BATCH_BYTES = 32 * 1024;
    private static final int LENGTH_BYTES = 5;

    private final ByteBufAllocator buffers;
    private final List<ByteBuf> full = new ArrayList<>();
    private @Nullable ByteBuf open;
    /** The size of the last batch, used for the next one because growing a buffer copies it. */
    private int expectedBytes = INITIAL_BYTES;

    private boolean flushRequested;
    private boolean closed;
    private volatile long bytes;

    OutboundBuffer(ByteBufAllocator buffers) {
        this.buffers = buffers;
    }

    /** Appends a copy of an item. Returns whether the caller must schedule a flush. */
    synchronized boolean add(ByteBuf item) {
        if (closed) {
            return false;
        }
        int size = item.readableBytes() + LENGTH_BYTES;
        var batch = open;
        if (batch == null || batch.readableBytes() + size > BATCH_BYTES) {
            if (batch != null) {
                full.add(batch);
            }
            batch = buffers.buffer(Math.max(expectedBytes, size));
            open = batch;
        }
        int before = batch.readableBytes();
        Primitives.writeVarint(batch, item.readableBytes());
        batch.writeBytes(item, item.readerIndex(), item.readableBytes());
        bytes += batch.readableBytes() - before;
        boolean needsFlush = !flushRequested;
        flushRequested = true;
        return needsFlush;
    }

    /** Removes all batches and transfers their ownership to the caller. The next item requests a flush again. */
    synchronized List<ByteBuf> take() {
        flushRequested = false;
        var last = open;
        if (last == null) {
            return List.of();
        }
        open = null;
        bytes = 0;
        if (full.isEmpty()) {
            expectedBytes = Math.max(INITIAL_BYTES, last.readableBytes());
            return List.of(last);
        }
        expectedBytes = BATCH_BYTES;
        var all = new ArrayList<>(full);
        all.add(last);
        full.clear();
        return List.copyOf(all);
    }

    /** Releases all batches and discards any later items. */
    synchronized void close() {
        closed = true;
        take().forEach(ByteBuf::release);
    }

    long bytes() {
        return bytes;
    }
}
