package dev.casty.runtime.actor.telemetry;

import dev.casty.spi.ActorType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * One thread's counts of handled messages, by actor class and message class. The owner increments without atomics,
 * which would cost a quarter of a message's handling time. Other threads read approximate values, which are exact once
 * they have synchronized with the owner.
 */
public class MessageCounterTable {
    private static final int FIRST_SIZE = 16;

    /** Open addressing, at most half full. */
    private volatile @Nullable Counter[] counters = new Counter[FIRST_SIZE];

    private int size;

    /** The last slot used, and usually also the next. An index, because storing a reference costs a GC barrier. */
    private int last;

    /** The counter for one pair of actor class and message class. */
    public static final class Counter {
        private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
        /** Padding against false sharing with data that senders on other cores read for every message. */
        private static final int MIDDLE = 8;

        private final ActorType<?, ?> actor;
        private final Class<?> message;
        private final String name;
        private final long[] count = new long[2 * MIDDLE + 1];

        Counter(ActorType<?, ?> actor, Object first) {
            this.actor = actor;
            message = first.getClass();
            name = TypeNames.of(first);
        }

        Class<?> actor() {
            return actor.actorClass();
        }

        Class<?> message() {
            return message;
        }

        String name() {
            return name;
        }

        long count() {
            return (long) COUNT.getOpaque(count, MIDDLE);
        }

        /** Whether this counter is for this message class. */
        public boolean isOf(Class<?> type) {
            return message == type;
        }

        /** Call it only on the thread that got this counter from {@link MessageCounterTable#add}. */
        public void increment() {
            COUNT.setOpaque(count, MIDDLE, count[MIDDLE] + 1);
        }
    }

    MessageCounterTable() {}

    /**
     * Counts a message. Takes the actor's type, because getting its class is a megamorphic call.
     *
     * @return the counter to increment directly for further messages of the same kind, or null if that isn't allowed
     */
    public @Nullable Counter add(ActorType<?, ?> actor, Object message) {
        var counter = counters[last];
        if (counter == null || counter.message != message.getClass() || counter.actor != actor) {
            counter = find(actor, message);
        }
        counter.increment();
        return counter;
    }

    private Counter find(ActorType<?, ?> actor, Object message) {
        int slot = slot(counters, actor, message.getClass());
        var counter = counters[slot];
        if (counter != null) {
            last = slot;
            return counter;
        }
        return insert(slot, new Counter(actor, message));
    }

    private static int slot(@Nullable Counter[] all, ActorType<?, ?> actor, Class<?> message) {
        int mask = all.length - 1;
        int hash = message.hashCode() + 31 * System.identityHashCode(actor);
        int slot = (hash ^ hash >>> 16) & mask;
        for (var counter = all[slot]; counter != null; counter = all[slot]) {
            if (counter.message == message && counter.actor == actor) {
                break;
            }
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private Counter insert(int slot, Counter counter) {
        var all = counters.clone();
        all[slot] = counter;
        size++;
        if (2 * size > all.length) {
            var larger = new @Nullable Counter[2 * all.length];
            for (var each : all) {
                if (each != null) {
                    larger[slot(larger, each.actor, each.message)] = each;
                }
            }
            all = larger;
        }
        counters = all;
        return counter;
    }

    /** Returns the table's slots, of which the empty ones are null. Thread-safe. */
    @Nullable
    Counter[] counters() {
        return counters;
    }

    /** The table that all threads without their own share. */
    static final class Shared extends MessageCounterTable {
        @Override
        public synchronized @Nullable Counter add(ActorType<?, ?> actor, Object message) {
            super.add(actor, message);
            return null;
        }
    }
}
