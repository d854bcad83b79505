package dev.casty.cluster.link;

import dev.casty.MailboxFullException;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Blocks local senders while the blocking mailbox of an actor on one peer is full. */
public final class RemoteBackpressure {
    /** How often a blocked sender asks the peer whether it may resume. */
    private static final long QUERY_INTERVAL_NANOS = 1_000_000_000;

    private final Loop loop;
    private final HostedSystem local;
    private final PeerLink link;
    private final Map<ActorAddress, Hold> holds = new ConcurrentHashMap<>();

    RemoteBackpressure(Loop loop, HostedSystem local, PeerLink link) {
        this.loop = loop;
        this.local = local;
        this.link = link;
    }

    private static final class Hold {
        private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicLong queriedAt;
        private volatile boolean released;

        Hold(long now) {
            queriedAt = new AtomicLong(now);
        }
    }

    /**
     * Waits until the actor accepts messages. Returns false if the element is an ask that has timed out meanwhile. Any
     * thread may call this; the event loop is never blocked.
     *
     * @throws MailboxFullException if the thread is interrupted
     */
    public boolean await(ActorAddress actor, ActorEndpoint to, Object element) {
        if (holds.isEmpty() || loop.isCurrent()) {
            return true;
        }
        for (var hold = holds.get(actor); hold != null; hold = holds.get(actor)) {
            long left = element instanceof PendingAsk ask ? ask.nanosLeft() : Long.MAX_VALUE;
            if (left <= 0) {
                return false;
            }
            if (Thread.currentThread().isInterrupted()) {
                var message = element instanceof PendingAsk ask ? ask.message() : element;
                throw new MailboxFullException(to.path() + " has no room for " + Descriptions.name(message)
                        + "; the sender was interrupted while waiting for mailbox capacity");
            }
            park(hold, Math.min(left, QUERY_INTERVAL_NANOS));
            queryIfDue(hold, actor);
        }
        return true;
    }

    private void park(Hold hold, long nanos) {
        var thread = Thread.currentThread();
        hold.waiting.add(thread);
        if (!hold.released) {
            local.park(nanos);
        }
        hold.waiting.remove(thread);
    }

    private void queryIfDue(Hold hold, ActorAddress actor) {
        long now = loop.nanoTime();
        long before = hold.queriedAt.get();
        if (!hold.released && now - before >= QUERY_INTERVAL_NANOS && hold.queriedAt.compareAndSet(before, now)) {
            link.send(out -> actor.write(out.writeByte(ItemKind.RESUME_QUERY)));
        }
    }

    // ---- event loop only

    /** Pauses sending to an actor. */
    public void pause(ActorAddress actor) {
        holds.computeIfAbsent(actor, _ -> new Hold(loop.nanoTime()));
    }

    public void resume(ActorAddress actor) {
        var hold = holds.remove(actor);
        if (hold != null) {
            release(hold);
        }
    }

    /** Releases all senders, because the peer is dead or this node is stopping. */
    void clear() {
        holds.keySet().forEach(this::resume);
    }

    private void release(Hold hold) {
        hold.released = true;
        for (var thread = hold.waiting.poll(); thread != null; thread = hold.waiting.poll()) {
            local.unpark(thread);
        }
    }
}
