package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.codec.Codec;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.durable.effects.stream.EventRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The table of this node's asks that await a reply from another node, keyed by correlation id.
 *
 * <p>Ids are sequential, and their low bits select a slot. If that slot holds a pending ask, the next id is tried;
 * after repeated collisions a larger table is added, and the smaller ones remain searchable. An ask that times out is
 * not removed, but its slot is reused on demand. Thread-safe, and lock-free except while growing.
 */
public final class PendingAsks {
    private static final int INITIAL_SIZE = 1024;
    private static final int MAX_SIZE = 1 << 24;
    /** The number of consecutive collisions after which the table grows. */
    private static final int MAX_COLLISIONS = 8;

    private final AtomicLong lastNumber = new AtomicLong();
    private volatile Table newest = new Table(INITIAL_SIZE, null);

    /**
     * A pending ask.
     *
     * @param number the correlation id
     * @param ask the ask
     * @param peer the node that must reply
     * @param to the actor that was asked
     * @param reply the codec of the reply
     */
    public record Entry(long number, PendingAsk ask, Peer peer, ActorAddress to, Codec<Object> reply) {}

    /** An array of slots, linked to its smaller predecessor. */
    private static final class Table {
        private final AtomicReferenceArray<@Nullable Entry> slots;
        private final @Nullable Table smaller;

        Table(int size, @Nullable Table smaller) {
            slots = new AtomicReferenceArray<>(size);
            this.smaller = smaller;
        }

        private int slot(long number) {
            return (int) number & (slots.length() - 1);
        }

        boolean add(Entry entry) {
            int slot = slot(entry.number);
            var occupant = slots.get(slot);
            return (occupant == null || occupant.ask.isDone()) && slots.compareAndSet(slot, occupant, entry);
        }

        @Nullable
        Entry get(long number) {
            var occupant = slots.get(slot(number));
            if (occupant != null && occupant.number == number) {
                return occupant;
            }
            return smaller == null ? null : smaller.get(number);
        }

        boolean remove(Entry entry) {
            return slots.compareAndSet(slot(entry.number), entry, null) || (smaller != null && smaller.remove(entry));
        }

        void forEach(Consumer<Entry> action) {
            for (int slot = 0; slot < slots.length(); slot++) {
                var occupant = slots.get(slot);
                if (occupant != null && !occupant.ask.isDone()) {
                    action.accept(occupant);
                }
            }
            if (smaller != null) {
                smaller.forEach(action);
            }
        }
    }

    /** Returns the most recently assigned id. */
    public long last() {
        return lastNumber.get();
    }

    /** Returns whether all asks up to and including this id have completed, except those that are held on purpose. */
    public boolean isAnswered(long last) {
        var waits = new boolean[1];
        newest.forEach(each -> waits[0] |= each.number <= last && !isHeld(each.ask));
        return !waits[0];
    }

    /** An event reader waits for the next event, and a closing for the receiver's next entry. Both are repeated if lost. */
    private static boolean isHeld(PendingAsk ask) {
        var delivery = ask.delivery();
        return ask.message() instanceof EventRequest || (delivery != null && delivery.mayWait());
    }

    /** Adds an ask and returns its id. */
    long add(PendingAsk ask, Peer peer, ActorAddress to, Codec<Object> reply) {
        for (int tries = 0; ; tries++) {
            var table = newest;
            if (tries == MAX_COLLISIONS) {
                enlarge(table);
                tries = 0;
                continue;
            }
            long number = lastNumber.incrementAndGet();
            if (table.add(new Entry(number, ask, peer, to, reply))) {
                return number;
            }
        }
    }

    private synchronized void enlarge(Table full) {
        int size = full.slots.length();
        if (newest == full && size < MAX_SIZE) {
            newest = new Table(2 * size, full);
        }
    }

    /** Removes and returns an ask, or returns null if it is unknown or was sent to a different peer. */
    @Nullable
    public Entry remove(long number, Peer by) {
        var entry = entry(number);
        return entry != null && entry.peer.equals(by) && newest.remove(entry) ? entry : null;
    }

    /** Returns the entry with this id, or null. */
    @Nullable
    Entry entry(long number) {
        return newest.get(number);
    }

    /** Removes an ask that was not sent after all. */
    void forget(long number) {
        var entry = entry(number);
        if (entry != null) {
            newest.remove(entry);
        }
    }

    /** Removes and returns all asks that were sent to a peer. */
    public List<PendingAsk> removeAllOf(Peer peer) {
        var removed = new ArrayList<PendingAsk>();
        newest.forEach(each -> {
            if (each.peer.equals(peer) && newest.remove(each)) {
                removed.add(each.ask);
            }
        });
        return removed;
    }
}
