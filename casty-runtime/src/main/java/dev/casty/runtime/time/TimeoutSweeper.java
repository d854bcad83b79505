package dev.casty.runtime.time;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Tracks ask timeouts cheaply by sweeping them periodically. There can be millions per second and hardly any expires,
 * so a timer for each would cost more than the ask that it guards.
 *
 * <p>An entry takes a slot in a {@link Block}, and the slot is cleared when the entry is settled. That costs one atomic
 * addition and two plain writes, and no clock read. Every {@value #SWEEP_MILLIS} ms, a sweep takes all blocks, gives
 * the remaining entries a deadline counted from that moment, and moves them to a priority queue. An entry therefore
 * expires up to two sweeps late, but never early. Entries that are settled in the queue are purged within
 * {@value #PURGE_SWEEPS} sweeps. Sweeping stops while there are no entries.
 */
final class TimeoutSweeper {
    /** Shorter timeouts use a timer, because a delay of two sweeps would be too large for them. */
    static final long MIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SWEEP_MILLIS = 20;
    private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(SWEEP_MILLIS);
    private static final int PURGE_SWEEPS = 50;

    private final Clock clock;
    private final Scheduler scheduler;
    private final AtomicReference<Block> current = new AtomicReference<>(new Block(null));
    private final AtomicBoolean sweeping = new AtomicBoolean();

    // This field and the following ones are confined to the sweeping thread.
    private final PriorityQueue<Due> queue = new PriorityQueue<>(Comparator.comparingLong(Due::time));
    private final List<Block> unfinished = new ArrayList<>();
    private int sweeps;

    TimeoutSweeper(Clock clock, Scheduler scheduler) {
        this.clock = clock;
        this.scheduler = scheduler;
    }

    /**
     * An entry with its deadline.
     *
     * @param time the deadline; comparable as long as all deadlines are within half of the range
     */
    private record Due(long time, Block block, int index, Expiring expiring) {
        boolean isSettled() {
            return block.get(index) != expiring;
        }
    }

    /** Tracks an entry until it is settled or expires. Thread-safe. */
    void add(Expiring expiring) {
        while (true) {
            var block = current.get();
            int index = block.claim();
            if (index < Block.SIZE) {
                expiring.registeredAt(block, index);
                block.put(index, expiring);
                break;
            }
            current.compareAndSet(block, new Block(block));
        }
        // Check after claiming, because the sweeper checks for claims after clearing this flag.
        if (!sweeping.get() && sweeping.compareAndSet(false, true)) {
            scheduleSweep();
        }
    }

    private void scheduleSweep() {
        scheduler.schedule(SWEEP_NANOS, this::sweep);
    }

    private void sweep() {
        try {
            takeBlocks();
            expireUntil(clock.nanoTime());
            if (++sweeps % PURGE_SWEEPS == 0) {
                queue.removeIf(Due::isSettled);
            }
        } finally {
            rescheduleIfNeeded();
        }
    }

    private void rescheduleIfNeeded() {
        if (unfinished.isEmpty() && queue.isEmpty()) {
            sweeping.set(false);
            if (current.get().isUnclaimed() || !sweeping.compareAndSet(false, true)) {
                return;
            }
        }
        scheduleSweep();
    }

    private void takeBlocks() {
        if (!current.get().isUnclaimed()) {
            for (var block = current.getAndSet(new Block(null)); block != null; block = block.takePrevious()) {
                block.close();
                unfinished.add(block);
            }
        }
        // Read the clock only now, so that a just-added entry can't get a start time before its addition.
        long now = clock.nanoTime();
        unfinished.removeIf(block -> moveAll(block, now));
    }

    /** Returns false if a slot has been claimed but not yet filled. */
    private boolean moveAll(Block block, long now) {
        while (block.moved < block.closedAt) {
            var slot = block.get(block.moved);
            if (slot == null) {
                return false;
            }
            if (slot instanceof Expiring expiring) {
                queue.add(new Due(now + expiring.timeoutNanos(), block, block.moved, expiring));
            }
            block.moved++;
        }
        return true;
    }

    private void expireUntil(long now) {
        for (var due = queue.peek(); due != null && due.time - now <= 0; due = queue.peek()) {
            queue.remove();
            if (!due.isSettled()) {
                due.expiring.expire();
            }
        }
    }

    /** An array of slots that are filled in sequence and cleared in any order. */
    private static final class Block implements Expiring.Slots {
        private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(Object[].class);

        /** Marks a settled slot, because null means claimed but not yet filled. */
        private static final Object SETTLED = new Object();

        private final @Nullable Object[] slots = new Object[SIZE];
        private final AtomicInteger claimed = new AtomicInteger();
        private @Nullable Block previous;
        /** The number of slots that were claimed before the block was closed. */
        private int closedAt;

        private int moved;

        Block(@Nullable Block previous) {
            this.previous = previous;
        }

        /** Claims a slot. An index of {@link #SIZE} or more means that the block is full or closed. */
        int claim() {
            return claimed.getAndIncrement();
        }

        boolean isUnclaimed() {
            return claimed.get() == 0 && previous == null;
        }

        void put(int index, Expiring expiring) {
            SLOT.setRelease(slots, index, expiring);
        }

        @Nullable
        Object get(int index) {
            return SLOT.getAcquire(slots, index);
        }

        @Override
        public void clear(int index) {
            SLOT.setOpaque(slots, index, SETTLED);
        }

        /** Prevents further claims. */
        void close() {
            closedAt = Math.min(SIZE, claimed.getAndAdd(SIZE));
        }

        @Nullable
        Block takePrevious() {
            var taken = previous;
            previous = null;
            return taken;
        }
    }
}
