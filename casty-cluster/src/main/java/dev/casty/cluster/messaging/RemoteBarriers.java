package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.Barrier;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Sends barriers to other nodes and tracks them until they are reached. A barrier is reached once its actor has handled
 * all earlier messages. Confined to the event loop.
 */
public final class RemoteBarriers {
    /**
     * The address for a barrier that only has to arrive at a node. It matches no actor, so it is reached on arrival.
     */
    public static final ActorAddress NO_ACTOR = new ActorAddress.Exported(Long.MAX_VALUE);

    /** Concurrent, because any thread may call {@link #isEmpty}. */
    private final Map<Long, Sent> sent = new ConcurrentHashMap<>();

    private long last;

    private record Sent(PeerLink link, Barrier barrier) {}

    /** Returns whether no barrier is outstanding. Thread-safe. */
    public boolean isEmpty() {
        return sent.isEmpty();
    }

    /** Sends a barrier behind the earlier messages to a remote actor. Returns false if its node is declared dead. */
    public boolean send(PeerLink link, ActorAddress to, Barrier barrier) {
        return send(link, ItemKind.BARRIER, to::write, barrier);
    }

    /** Sends a barrier behind the earlier messages to all actors of a shard. The peer must support shard routes. */
    public boolean send(PeerLink link, Shard shard, Barrier barrier) {
        return send(link, ItemKind.SHARD_BARRIER, shard::write, barrier);
    }

    private boolean send(PeerLink link, int kind, Consumer<ByteBuf> receiver, Barrier barrier) {
        long number = ++last;
        sent.put(number, new Sent(link, barrier));
        boolean accepted = link.send(out -> {
            Primitives.writeVarint(out.writeByte(kind), number);
            receiver.accept(out);
        });
        if (!accepted) {
            sent.remove(number);
        }
        return accepted;
    }

    /** Creates the local counterpart of an incoming barrier, which notifies the sender when it is reached. */
    public Barrier arrived(PeerLink from, long number) {
        return new Barrier(() -> from.send(out -> Primitives.writeVarint(out.writeByte(ItemKind.REACHED), number)));
    }

    /** Handles the notification that a sent barrier was reached. */
    public void reached(PeerLink from, ByteBuf item) {
        long number = Primitives.readVarint(item);
        var known = sent.get(number);
        if (known != null && known.link() == from) {
            sent.remove(number);
            known.barrier().reach();
        }
    }

    /** Releases the barriers sent to a node that was declared dead. */
    public void failed(PeerLink link) {
        var lost = sent.values().stream().filter(each -> each.link() == link).toList();
        sent.values().removeIf(each -> each.link() == link);
        lost.forEach(each -> each.barrier().reach());
    }

    /** Runs a task once all messages in flight to and from these peers have arrived. Runs on the event loop. */
    public void flush(List<PeerLink> links, Runnable onFlushed) {
        var countDown = countDown(links.size() + 1, onFlushed);
        for (var each : links) {
            if (!send(each, NO_ACTOR, new Barrier(countDown))) {
                countDown.run();
            }
        }
        countDown.run();
    }

    /** Returns a task that runs the given one on its last call. Any thread may call it. */
    static Runnable countDown(int calls, Runnable onZero) {
        var remaining = new AtomicInteger(calls);
        return () -> {
            if (remaining.decrementAndGet() == 0) {
                onZero.run();
            }
        };
    }
}
