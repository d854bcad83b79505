package dev.casty.cluster.link;

import dev.casty.Cancellable;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.session.Session;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.runtime.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reliable, ordered channel for exchanging items with one peer process.
 *
 * <p>Any thread may send; everything else runs on the event loop. While the peer is declared dead, nothing is sent to
 * it, and items in flight are abandoned.
 */
public final class PeerLink implements Session.Effects {
    /** The unacknowledged bytes above which senders block. */
    private static final long MAX_BACKLOG = 8 * 1024 * 1024;
    /** The size of a stream chunk, small enough not to delay more urgent frames. */
    private static final int PART_BYTES = 64 * 1024;
    /** How often a blocked sender checks whether the peer is dead. */
    private static final long ROOM_CHECK_NANOS = 100_000_000;

    private final PeerLinks links;
    private final Peer peer;
    private final Loop loop;
    private final HostedSystem local;
    private final Outbox outbox = new Outbox(PooledByteBufAllocator.DEFAULT);
    private final Reassembly reassembly;
    private final Backpressure backpressure;
    private final TypeExchange types = new TypeExchange();
    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();
    /** Unsent items that the peer will still be waiting for if it turns out to be alive. */
    private final Queue<ByteBuf> owed = new ConcurrentLinkedQueue<>();

    private volatile long inFlight;
    private volatile boolean reachable;
    private Session session;
    private @Nullable Cancellable timer;
    private long timerAt;
    private long receivedAt;

    PeerLink(PeerLinks links, Peer peer) {
        this.links = links;
        this.peer = peer;
        loop = links.transport.loop();
        local = links.local;
        reachable = !links.hasEnded();
        reassembly = new Reassembly(links.maxItemBytes);
        backpressure = new Backpressure(loop, local, this);
        session = Session.first(peer.uid(), links.nextSession(), this);
    }

    public Peer peer() {
        return peer;
    }

    public Backpressure backpressure() {
        return backpressure;
    }

    public TypeExchange types() {
        return types;
    }

    // ---- sending, from any thread

    /** Serializes an item and sends it like {@link #say(ByteBuf)}. */
    public boolean say(Consumer<ByteBuf> writing) {
        var item = ScratchBuffer.take();
        try {
            writing.accept(item);
            return say(item);
        } finally {
            ScratchBuffer.giveBack(item);
        }
    }

    /** Sends an item that ends with a value of the given type. */
    public boolean say(SentType type, Consumer<ByteBuf> writing) {
        return say(type, Map.of(), writing);
    }

    /** Sends such an item with headers for the peer's message listeners. */
    public boolean say(SentType type, Map<String, String> texts, Consumer<ByteBuf> writing) {
        return texts.isEmpty() && types.isTold(type) ? say(writing) : types.say(type, texts, writing, this::say);
    }

    /**
     * Sends a copy of an item, blocking while the backlog is too large. Returns false if the peer is declared dead; an
     * item that the peer waits for is then sent if it recovers.
     */
    private boolean say(ByteBuf item) {
        if (reachable && backlog() > MAX_BACKLOG) {
            awaitRoom();
        }
        if (!reachable) {
            if (isAwaited(item)) {
                owe(item);
            }
            return false;
        }
        if (outbox.add(item)) {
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
            sayOwed(); // the peer has recovered meanwhile
        }
    }

    private void sayOwed() {
        for (var item = owed.poll(); item != null; item = reachable ? owed.poll() : null) {
            say(item);
        }
    }

    private long backlog() {
        return inFlight + outbox.bytes();
    }

    private void awaitRoom() {
        if (loop.isCurrent()) {
            return; // the loop must not block, and it only responds to incoming items
        }
        var thread = Thread.currentThread();
        while (reachable && backlog() > MAX_BACKLOG && !thread.isInterrupted()) {
            waiting.add(thread);
            if (reachable && backlog() > MAX_BACKLOG) {
                local.park(ROOM_CHECK_NANOS);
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
        for (var batch : outbox.take()) {
            if (reachable) {
                long before = inFlight;
                inFlight = before + batch.readableBytes();
                cut(batch, now);
            } else {
                giveUp(List.of(batch));
            }
        }
        arm();
    }

    private void cut(ByteBuf batch, long now) {
        for (boolean begins = true; batch.readableBytes() > PART_BYTES; begins = false) {
            session.send(batch.readRetainedSlice(PART_BYTES), begins, now);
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
            reassembly.clear();
            links.transport.reject(peer, String.valueOf(e.getMessage()));
        }
        arm();
    }

    /** Returns the loop time at which the last frame arrived, which is the basis for the deadlines of its asks. */
    public long receivedAt() {
        return receivedAt;
    }

    public void reconnected() {
        session.reconnected(loop.nanoTime());
        arm();
    }

    /** Abandons unacknowledged items, because the peer has been declared dead. */
    public void fail() {
        reachable = false;
        links.detours.failed(peer);
        types.restart();
        var successor = session.restart(links.nextSession());
        session = successor.session();
        inFlight = 0;
        giveUp(successor.lost());
        reassembly.shrink();
        flush();
        wakeWaiting();
        backpressure.clear();
    }

    /** Resumes sending, because the peer has turned out to be alive. */
    public void recover() {
        reachable = !links.hasEnded();
        if (reachable) {
            sayOwed();
        }
    }

    /** Discards unsent items without reporting them and releases blocked senders, because this node is stopping. */
    void end() {
        reachable = false;
        owed.clear();
        outbox.close();
        var successor = session.restart(links.nextSession());
        session = successor.session();
        successor.lost().forEach(ByteBuf::release);
        wakeWaiting();
        backpressure.clear();
    }

    public boolean isReachable() {
        return reachable;
    }

    private void giveUp(List<ByteBuf> lost) {
        var items = new ArrayList<ByteBuf>();
        var whole = new Reassembly(links.maxItemBytes);
        for (var part : lost) {
            whole.add(part, item -> items.add(Unpooled.copiedBuffer(item)));
            part.release();
        }
        for (var item : items) {
            if (isAwaited(item)) {
                owe(item);
            } else {
                links.listener.lost(item);
            }
        }
    }

    private void arm() {
        long deadline = session.nextDeadline();
        if (deadline == Long.MAX_VALUE || timer != null && timerAt <= deadline) {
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
            links.detours.stalled(peer);
        }
        arm();
    }

    @Override
    public void send(ByteBuf frame) {
        links.detours.send(peer, frame);
    }

    @Override
    public void received(ByteBuf part) {
        local.deliverTogether(() -> reassembly.add(part, item -> links.listener.received(this, item)));
    }

    @Override
    public void restarted() {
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
        links.detours.acknowledged(peer);
        if (!waiting.isEmpty()) {
            wakeWaiting();
        }
    }

    @Override
    public String toString() {
        return "the node " + peer.address();
    }
}
