package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Buffers messages from other nodes for actors whose blocking mailboxes are full, and tells the senders to pause.
 * Messages that were already in flight are buffered too, in order. Confined to the event loop.
 */
final class OverflowQueue {
    /** The total capacity. Further messages are rejected. */
    static final int MAX_BYTES = 64 * 1024 * 1024;
    /** The approximate memory overhead per message. */
    private static final int OVERHEAD_BYTES = 128;
    /** A sender that keeps sending for this long has missed the pause request, so it is repeated. */
    private static final long REMIND_NANOS = 1_000_000_000;

    private final Loop loop;
    private final Predicate<InboundMessage> delivery;
    private final Map<ActorAddress, Line> lines = new HashMap<>();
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
    private static final class Line {
        private final Deque<InboundMessage> mail = new ArrayDeque<>();
        private final Map<PeerLink, Long> told = new HashMap<>();
    }

    /** Returns whether messages are buffered for the actor, in which case new ones must queue behind them. */
    boolean isBefore(ActorAddress actor) {
        return !lines.isEmpty() && lines.containsKey(actor);
    }

    /** Buffers a message. Returns false if the queue is full. */
    boolean add(InboundMessage mail) {
        int size = sizeOf(mail);
        if (bytes + size > MAX_BYTES) {
            return false;
        }
        bytes += size;
        var line = lines.computeIfAbsent(mail.to(), any -> new Line());
        line.mail.add(mail.kept());
        long now = loop.nanoTime();
        Long told = line.told.get(mail.from());
        if (told == null || now - told > REMIND_NANOS) {
            line.told.put(mail.from(), now);
            say(ItemKind.HOLD, mail.from(), mail.to());
        }
        return true;
    }

    private static int sizeOf(InboundMessage mail) {
        return mail.payload().readableBytes() + OVERHEAD_BYTES;
    }

    private void say(int kind, PeerLink to, ActorAddress actor) {
        to.say(out -> actor.write(out.writeByte(kind)));
    }

    /** Signals that an actor's mailbox may have capacity. Thread-safe. */
    void hasRoom(ActorAddress actor) {
        loop.execute(() -> goOn(actor));
    }

    private void goOn(ActorAddress actor) {
        var line = lines.get(actor);
        if (line == null) {
            return;
        }
        for (var next = line.mail.peek(); next != null; next = line.mail.peek()) {
            int size = sizeOf(next);
            if (!delivery.test(next)) {
                return;
            }
            line.mail.remove();
            bytes -= size;
        }
        lines.remove(actor);
        line.told.keySet().forEach(each -> say(ItemKind.GO_ON, each, actor));
    }

    /** Answers a blocked sender's query, in case the resume notification was lost. */
    void asked(PeerLink from, ActorAddress actor) {
        if (!isBefore(actor)) {
            say(ItemKind.GO_ON, from, actor);
        }
    }
}
