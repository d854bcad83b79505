package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Buffers messages from other nodes for actors whose blocking mailboxes are full, and tells the senders to pause.
 * Messages that were already in flight are buffered too, in order. Confined to the event loop.
 */
final class OverflowQueue {
    /** The capacity that all actors share. Further messages are rejected, unless they fit into the reserve. */
    static final int MAX_BYTES = 64 * 1024 * 1024;
    /** Additional capacity for actors with a short backlog, so that a flooded actor doesn't cost them messages. */
    private static final int RESERVE_BYTES = 16 * 1024 * 1024;

    private static final int SHORT_BACKLOG_BYTES = 2 * 1024 * 1024;
    /** The approximate memory overhead per message. */
    private static final int OVERHEAD_BYTES = 128;
    /** A sender that keeps sending for this long has missed the pause request, so it is repeated. */
    private static final long REMIND_NANOS = 1_000_000_000;

    private final Loop loop;
    private final Predicate<InboundMessage> delivery;
    private final Map<ActorAddress, ActorBacklog> backlogs = new ConcurrentHashMap<>();
    private long bytes;

    /**
     * Creates an empty queue.
     *
     * @param delivery delivers a message to its actor, or returns false if the mailbox is full
     */
    OverflowQueue(Loop loop, Predicate<InboundMessage> delivery) {
        this.loop = loop;
        this.delivery = delivery;
    }

    /** The buffered messages for one actor, and when each sender was told to pause. */
    private static final class ActorBacklog {
        private final Deque<InboundMessage> messages = new ArrayDeque<>();
        private final Map<PeerLink, Long> pausedAt = new HashMap<>();
        private final List<Runnable> afterDrain = new ArrayList<>();
        private long bytes;
    }

    /** Returns whether messages are buffered for the actor, in which case new ones must queue behind them. */
    boolean hasBacklog(ActorAddress actor) {
        return !backlogs.isEmpty() && backlogs.containsKey(actor);
    }

    /** Thread-safe. */
    boolean isEmpty() {
        return backlogs.isEmpty();
    }

    /** Returns the actors for which messages are buffered. */
    Set<ActorAddress> actors() {
        return backlogs.keySet();
    }

    /** Runs a task once no messages are buffered for the actor, which may be immediately. */
    void afterBacklog(ActorAddress actor, Runnable task) {
        var backlog = backlogs.get(actor);
        if (backlog == null) {
            task.run();
        } else {
            backlog.afterDrain.add(task);
        }
    }

    /** Buffers a message. Returns false if the queue is full. */
    boolean add(InboundMessage message) {
        int size = sizeOf(message);
        var before = backlogs.get(message.to());
        boolean isShort = before == null || before.bytes < SHORT_BACKLOG_BYTES;
        if (bytes + size > MAX_BYTES + (isShort ? RESERVE_BYTES : 0)) {
            return false;
        }
        bytes += size;
        var backlog = backlogs.computeIfAbsent(message.to(), _ -> new ActorBacklog());
        backlog.messages.add(message.copy());
        backlog.bytes += size;
        long now = loop.nanoTime();
        Long pausedAt = backlog.pausedAt.get(message.from());
        if (pausedAt == null || now - pausedAt > REMIND_NANOS) {
            backlog.pausedAt.put(message.from(), now);
            signal(ItemKind.PAUSE, message.from(), message.to());
        }
        return true;
    }

    private static int sizeOf(InboundMessage message) {
        return message.payload().readableBytes() + OVERHEAD_BYTES;
    }

    private void signal(int kind, PeerLink to, ActorAddress actor) {
        to.send(out -> actor.write(out.writeByte(kind)));
    }

    /** Signals that an actor's mailbox may have capacity. Thread-safe. */
    void onCapacity(ActorAddress actor) {
        loop.execute(() -> drain(actor));
    }

    private void drain(ActorAddress actor) {
        var backlog = backlogs.get(actor);
        if (backlog == null) {
            return;
        }
        for (var next = backlog.messages.peek(); next != null; next = backlog.messages.peek()) {
            int size = sizeOf(next);
            if (!delivery.test(next)) {
                return;
            }
            backlog.messages.remove();
            backlog.bytes -= size;
            bytes -= size;
        }
        backlogs.remove(actor);
        backlog.afterDrain.forEach(Runnable::run);
        backlog.pausedAt.keySet().forEach(each -> signal(ItemKind.RESUME, each, actor));
    }

    /** Answers a blocked sender's query, in case the resume notification was lost. */
    void onResumeQuery(PeerLink from, ActorAddress actor) {
        if (!hasBacklog(actor)) {
            signal(ItemKind.RESUME, from, actor);
        }
    }
}
