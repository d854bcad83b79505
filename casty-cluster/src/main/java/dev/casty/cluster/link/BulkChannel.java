package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends replicated entries of any size over a link, without holding up its other items. Confined to the event loop.
 *
 * <p>A large item waits here, and enters the link in fragments as the peer acknowledges earlier data. It refers to its
 * entries instead of copying them. Only the later items of the same stream, such as a shard, wait behind it. One item
 * is in transit at a time, so the peer reassembles at most one.
 */
public final class BulkChannel {

    private static final int FRAGMENT_BYTES = 64 * 1024;

    /** The backlog up to which fragments enter the link, which is all that they can delay a message by. */
    private static final int WINDOW_BYTES = 1024 * 1024;

    private static final int HEADER_BYTES = 3;

    private final PeerLink link;
    private final int fragmentBytes;
    private final Deque<Queued> queue = new ArrayDeque<>(1);
    private final Map<Object, Integer> queuedByStream = new HashMap<>();
    private long queuedBytes;
    private @Nullable CompositeByteBuf incoming;
    private long fragmentsSent;
    private long fragmentsReceived;

    private record Queued(Object stream, ByteBuf item) {}

    BulkChannel(PeerLink link, int maxItemBytes) {
        this.link = link;
        fragmentBytes = Math.min(FRAGMENT_BYTES, maxItemBytes / 2);
    }

    /**
     * Sends an item behind the earlier ones of its stream. It is lost if the peer is declared dead.
     *
     * @param payloadBytes its approximate size
     */
    public void send(Object stream, long payloadBytes, Consumer<ByteBuf> writer) {
        boolean isLarge = payloadBytes > fragmentBytes;
        if (!isLarge && !isSending(stream)) {
            link.send(writer);
        } else if (link.isReachable()) {
            var item = isLarge ? newComposite() : Unpooled.buffer();
            writer.accept(item);
            queue.add(new Queued(stream, item));
            queuedByStream.merge(stream, 1, Integer::sum);
            queuedBytes += item.readableBytes();
            pump(0);
        }
    }

    /** Its parts are on the heap, so it needs no release. */
    private static CompositeByteBuf newComposite() {
        return Unpooled.compositeBuffer(Integer.MAX_VALUE);
    }

    /** Fills the window. Busy senders may keep it full, so half of what the peer has acknowledged is sent in any case. */
    void pump(long acknowledgedBytes) {
        long credit = acknowledgedBytes / 2;
        while (!queue.isEmpty() && (credit > 0 || link.backlog() < WINDOW_BYTES)) {
            var item = queue.element().item();
            boolean isFirst = item.readerIndex() == 0;
            int length = Math.min(fragmentBytes - HEADER_BYTES, item.readableBytes());
            boolean isLast = length == item.readableBytes();
            link.send(out -> out.writeByte(ItemKind.FRAGMENT)
                    .writeBoolean(isFirst)
                    .writeBoolean(isLast)
                    .writeBytes(item, length));
            if (isLast) {
                queuedByStream.computeIfPresent(queue.remove().stream(), (_, count) -> count == 1 ? null : count - 1);
            }
            credit -= length;
            queuedBytes -= length;
            fragmentsSent++;
        }
    }

    /** Adds a fragment, and passes the item on if it is complete. */
    public void onFragment(ByteBuf fragment, Consumer<ByteBuf> receiver) {
        var item = Primitives.readByte(fragment) != 0 ? newComposite() : incoming;
        boolean isLast = Primitives.readByte(fragment) != 0;
        if (item == null || item.readableBytes() > Integer.MAX_VALUE - fragment.readableBytes()) {
            throw new MalformedException("expected the first fragment of an item");
        }
        fragmentsReceived++;
        item.addComponent(true, Unpooled.wrappedBuffer(ByteBufUtil.getBytes(fragment)));
        incoming = isLast ? null : item;
        if (isLast) {
            receiver.accept(item);
        }
    }

    private boolean isSending(Object stream) {
        return !queue.isEmpty() && queuedByStream.containsKey(stream);
    }

    /** Returns how much an item of this size would have to wait for. */
    public long bytesAheadOf(long payloadBytes) {
        return payloadBytes > fragmentBytes ? queuedBytes : 0;
    }

    /** Returns a number that changes while the waiting items of a stream advance, or 0 if it has none. */
    public long sendProgress(Object stream) {
        return isSending(stream) ? fragmentsSent : 0;
    }

    /** Returns a number that changes while large items arrive. */
    public long receiveProgress() {
        return fragmentsReceived;
    }

    void discardOutgoing() {
        queue.clear();
        queuedByStream.clear();
        queuedBytes = 0;
    }

    void discardIncoming() {
        incoming = null;
    }
}
