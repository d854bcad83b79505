package dev.casty.cluster.link;

import dev.casty.Cancellable;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.session.ReliableSession;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.runtime.actor.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reliable, ordered channel for exchanging items with one peer process.
 *
 * <p>Any thread may send; everything else runs on the event loop. While the peer is declared dead, nothing is sent to
 * it, and items in flight are abandoned.
 */
public final class PeerLink implements ReliableSession.Effects {
    /** The unacknowledged bytes above which senders block. */
    private static final long MAX_BACKLOG = 8 * 1024 * 1024;
    /** The size of a stream chunk, small enough not to delay more urgent frames. */
    private static final int CHUNK_BYTES = 64 * 1024;
    /** How often a blocked sender checks whether the peer is dead. */
    private static final long LIVENESS_CHECK_NANOS = 100_000_000;

    private final PeerLinks links;
    private final Peer peer;
    private final Loop loop;
    private final HostedSystem local;
    private final OutboundBuffer outbound = new OutboundBuffer(PooledByteBufAllocator.DEFAULT);
    private final ItemReassembler reassembly;
    private final RemoteBackpressure backpressure;
    private final BulkChannel bulk;
    private final TypeExchange types = new TypeExchange();
    private final RecentPaths recentPaths = new RecentPaths();
    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();
    /** Unsent items that the peer will still be waiting for if it turns out to be alive. */
    private final Queue<ByteBuf> owed = new ConcurrentLinkedQueue<>();

    /** The tasks of {@link #sendBeforeNext}. Each stays here until it has run, which it does under the lock. */
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

    private final ReentrantLock postponedLock = new ReentrantLock();

    private volatile long inFlight;
    private volatile boolean reachable;
    private ReliableSession session;
    private @Nullable Cancellable timer;
    private long timerAt;
    private long receivedAt;

    PeerLink(PeerLinks links, Peer peer) {
        this.links = links;
        this.peer = peer;
        loop = links.transport.loop();
        local = links.local;
        reachable = !links.isClosed();
        reassembly = new ItemReassembler(links.maxItemBytes);
        backpressure = new RemoteBackpressure(loop, local, this);
        bulk = new BulkChannel(this, links.maxItemBytes);
        session = ReliableSession.first(peer.uid(), links.nextSession(), this);
    }

    public Peer peer() {
        return peer;
    }

    public RemoteBackpressure backpressure() {
        return backpressure;
    }

    public BulkChannel bulk() {
        return bulk;
    }

    public RecentPaths recentPaths() {
        return recentPaths;
    }

    public TypeExchange types() {
        return types;
    }

    // ---- sending, from any thread

    /** Serializes an item and sends it like {@link #send(ByteBuf)}. */
    public boolean send(Consumer<ByteBuf> writer) {
        sendPostponed();
        return serialize(writer, !postponedLock.isHeldByCurrentThread());
    }

    /** Leaves a task that sends an item to the event loop, or to the next sender if that comes first. */
    public void sendBeforeNext(Runnable task) {
        postponed.add(task);
        loop.execute(this::sendPostponed);
    }

    private void sendPostponed() {
        if (postponed.isEmpty() || postponedLock.isHeldByCurrentThread()) {
            return;
        }
        postponedLock.lock();
        try {
            for (var task = postponed.peek(); task != null; task = postponed.peek()) {
                try {
                    task.run();
                } finally {
                    postponed.remove();
                }
            }
        } finally {
            postponedLock.unlock();
        }
    }

    private boolean serialize(Consumer<ByteBuf> writer, boolean mayBlock) {
        var item = ScratchBuffer.acquire();
        try {
            writer.accept(item);
            return mayBlock ? send(item) : enqueue(item);
        } finally {
            ScratchBuffer.release(item);
        }
    }

    /** Sends an item that ends with a value of the given type. */
    public boolean send(SentType type, Consumer<ByteBuf> writer) {
        return send(type, Map.of(), writer);
    }

    /** Sends such an item with headers for the peer's message listeners. */
    public boolean send(SentType type, Map<String, String> headers, Consumer<ByteBuf> writer) {
        return (headers.isEmpty() && types.isAnnounced(type))
                ? send(writer)
                : types.send(type, headers, writer, this::send);
    }

    /**
     * Sends a copy of an item, blocking while the backlog is too large. Returns false if the peer is declared dead; an
     * item that the peer waits for is then sent if it recovers.
     */
    private boolean send(ByteBuf item) {
        if (reachable && backlog() > MAX_BACKLOG) {
            awaitCapacity();
        }
        return enqueue(item);
    }

    private boolean enqueue(ByteBuf item) {
        if (!reachable) {
            if (isAwaited(item)) {
                owe(item);
            }
            return false;
        }
        if (outbound.add(item)) {
            loop.execute(this::flush);
        }
        return true;
    }

    private static boolean isAwaited(ByteBuf item) {
        return ItemKind.isAwaited(item.getByte(item.readerIndex()));
    }

    /** Keeps an item that the peer waits for and won't request again, since it may not know it was declared dead. */
    private void owe(ByteBuf item) {
        owed.add(Unpooled.copiedBuffer(item));
        if (reachable) {
            sendOwed(); // the peer has recovered meanwhile
        }
    }

    private void sendOwed() {
        for (var item = owed.poll(); item != null; item = reachable ? owed.poll() : null) {
            send(item);
        }
    }

    /**
     * Returns whether the event loop, which can't block, should postpone bulk data. The limit is above that of blocking
     * senders, so that they can't starve it.
     *
     * @param promisedBytes the data that the caller is already about to send
     */
    public boolean isCongested(long promisedBytes) {
        return backlog() + promisedBytes > 2 * MAX_BACKLOG;
    }

    long backlog() {
        return inFlight + outbound.bytes();
    }

    private void awaitCapacity() {
        if (loop.isCurrent()) {
            return; // the loop must not block, and it only responds to incoming items
        }
        var thread = Thread.currentThread();
        while (reachable && backlog() > MAX_BACKLOG && !thread.isInterrupted()) {
            waiting.add(thread);
            if (reachable && backlog() > MAX_BACKLOG) {
                local.park(LIVENESS_CHECK_NANOS);
            }
            waiting.remove(thread);
        }
    }

    private void wakeWaiting() {
        for (var thread = waiting.poll(); thread != null; thread = waiting.poll()) {
            local.unpark(thread);
        }
    }

    // ---- event loop only

    private void flush() {
        long now = loop.nanoTime();
        for (var batch : outbound.take()) {
            if (reachable) {
                long before = inFlight;
                inFlight = before + batch.readableBytes();
                sendInChunks(batch, now);
            } else {
                abandon(List.of(batch));
            }
        }
        scheduleTick();
    }

    private void sendInChunks(ByteBuf batch, long now) {
        for (boolean startsItem = true; batch.readableBytes() > CHUNK_BYTES; startsItem = false) {
            session.send(batch.readRetainedSlice(CHUNK_BYTES), startsItem, now);
        }
        session.send(batch, batch.readerIndex() == 0, now);
    }

    public void receive(ByteBuf frame) {
        receivedAt = loop.nanoTime();
        try {
            if (!session.receive(links.self.uid(), frame, receivedAt)) {
                links.transport.reject(peer, "a frame has no valid session header");
            }
        } catch (MalformedException e) {
            bulk.discardIncoming();
            reassembly.clear();
            links.transport.reject(peer, String.valueOf(e.getMessage()));
        }
        scheduleTick();
    }

    /** Returns the loop time at which the last frame arrived, which is the basis for the deadlines of its asks. */
    public long receivedAt() {
        return receivedAt;
    }

    public void reconnected() {
        session.reconnected(loop.nanoTime());
        scheduleTick();
    }

    /** Abandons unacknowledged items, because the peer has been declared dead. */
    public void fail() {
        reachable = false;
        links.relays.failed(peer);
        bulk.discardOutgoing();
        types.restart();
        var successor = session.restart(links.nextSession());
        session = successor.session();
        inFlight = 0;
        abandon(successor.lost());
        reassembly.shrink();
        flush();
        wakeWaiting();
        backpressure.clear();
    }

    /** Resumes sending, because the peer has turned out to be alive. */
    public void recover() {
        reachable = !links.isClosed();
        if (reachable) {
            sendOwed();
        }
    }

    /** Discards unsent items without reporting them and releases blocked senders, because this node is stopping. */
    void close() {
        reachable = false;
        owed.clear();
        bulk.discardOutgoing();
        outbound.close();
        var successor = session.restart(links.nextSession());
        session = successor.session();
        successor.lost().forEach(ByteBuf::release);
        wakeWaiting();
        backpressure.clear();
    }

    public boolean isReachable() {
        return reachable;
    }

    private void abandon(List<ByteBuf> lost) {
        var items = new ArrayList<ByteBuf>();
        var reassembler = new ItemReassembler(links.maxItemBytes);
        for (var chunk : lost) {
            reassembler.add(chunk, item -> items.add(Unpooled.copiedBuffer(item)));
            chunk.release();
        }
        for (var item : items) {
            if (isAwaited(item)) {
                owe(item);
            } else {
                links.listener.lost(this, item);
            }
        }
    }

    private void scheduleTick() {
        long deadline = session.nextDeadline();
        if (deadline == Long.MAX_VALUE || (timer != null && timerAt <= deadline)) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerAt = deadline;
        timer = loop.schedule(Math.max(0, deadline - loop.nanoTime()), this::tick);
    }

    private void tick() {
        timer = null;
        session.tick(loop.nanoTime());
        if (session.isStalled()) {
            links.relays.stalled(peer);
        }
        scheduleTick();
    }

    @Override
    public void sendFrame(ByteBuf frame) {
        links.relays.send(peer, frame);
    }

    @Override
    public void received(ByteBuf chunk) {
        local.deliverBatch(() -> reassembly.add(chunk, item -> links.received(this, item)));
    }

    @Override
    public void restarted() {
        bulk.discardIncoming();
        reassembly.clear();
    }

    @Override
    public void forgotten() {
        // Deferred, because the listener replaces the session that is making this call.
        loop.execute(() -> links.listener.forgottenBy(this));
    }

    @Override
    public void acknowledged(long bytes) {
        long before = inFlight;
        inFlight = Math.max(0, before - bytes);
        links.relays.acknowledged(peer);
        bulk.pump(bytes);
        if (!waiting.isEmpty()) {
            wakeWaiting();
        }
    }

    @Override
    public String toString() {
        return "the node " + peer.address();
    }
}
