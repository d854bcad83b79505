package dev.casty.runtime.telemetry;

import dev.casty.spi.ActorType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * One thread's counts of handled messages, by actor class and message class. The owner increments without atomics,
 * which would cost a quarter of a message's handling time. Other threads read approximate values, which are exact once
 * they have synchronized with the owner.
 */
public class Tally {
    private static final int FIRST_SIZE = 16;

    /** Open addressing, at most half full. */
    private volatile @Nullable Line[] lines = new Line[FIRST_SIZE];

    private int size;

    /** The last slot used, and usually also the next. An index, because storing a reference costs a GC barrier. */
    private int last;

    /** The counter for one pair of actor class and message class. */
    public static final class Line {
        private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
        /** Padding against false sharing with data that senders on other cores read for every message. */
        private static final int MIDDLE = 8;

        private final ActorType<?, ?> actor;
        private final Class<?> message;
        private final long[] count = new long[2 * MIDDLE + 1];

        Line(ActorType<?, ?> actor, Class<?> message) {
            this.actor = actor;
            this.message = message;
        }

        Class<?> actor() {
            return actor.actorClass();
        }

        Class<?> message() {
            return message;
        }

        long count() {
            return (long) COUNT.getOpaque(count, MIDDLE);
        }

        /** Whether this counter is for this message class. */
        public boolean isOf(Class<?> type) {
            return message == type;
        }

        /** Call it only on the thread that got this counter from {@link Tally#add}. */
        public void increment() {
            COUNT.setOpaque(count, MIDDLE, count[MIDDLE] + 1);
        }
    }

    Tally() {}

    /**
     * Counts a message. Takes the actor's type, because getting its class is a megamorphic call.
     *
     * @return the counter to increment directly for further messages of the same kind, or null if that isn't allowed
     */
    public @Nullable Line add(ActorType<?, ?> actor, Class<?> message) {
        var line = lines[last];
        if (line == null || line.message != message || line.actor != actor) {
            line = find(actor, message);
        }
        line.increment();
        return line;
    }

    private Line find(ActorType<?, ?> actor, Class<?> message) {
        int slot = slot(lines, actor, message);
        var line = lines[slot];
        if (line != null) {
            last = slot;
            return line;
        }
        return insert(slot, new Line(actor, message));
    }

    private static int slot(@Nullable Line[] all, ActorType<?, ?> actor, Class<?> message) {
        int mask = all.length - 1;
        int hash = message.hashCode() + 31 * System.identityHashCode(actor);
        int slot = (hash ^ hash >>> 16) & mask;
        for (var line = all[slot]; line != null; line = all[slot]) {
            if (line.message == message && line.actor == actor) {
                break;
            }
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private Line insert(int slot, Line line) {
        var all = lines.clone();
        all[slot] = line;
        size++;
        if (2 * size > all.length) {
            var larger = new @Nullable Line[2 * all.length];
            for (var each : all) {
                if (each != null) {
                    larger[slot(larger, each.actor, each.message)] = each;
                }
            }
            all = larger;
        }
        lines = all;
        return line;
    }

    /** Returns the table's slots, of which the empty ones are null. Thread-safe. */
    @Nullable
    Line[] lines() {
        return lines;
    }

    /** The table that all threads without their own share. */
    static final class Common extends Tally {
        @Override
        public synchronized @Nullable Line add(ActorType<?, ?> actor, Class<?> message) {
            super.add(actor, message);
            return null;
        }
    }
}
