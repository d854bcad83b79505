package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A load of one actor that always has a backlog, which platform threads top up whenever it runs low. */
final class Flood implements Saturation {
    private static final int PRODUCERS = 2;
    /** Tens of milliseconds of work, so that the backlog survives a producer being descheduled. */
    private static final long BACKLOG = 100_000;
    /** A backlog of less than one turn does not count as a flood. */
    private static final long MIN_BACKLOG = 64;

    private static final int BATCH = 1_000;
    private static final long PAUSE_NANOS = 100_000;

    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong handled = new AtomicLong();

    private Flood() {}

    static Flood start(ActorSystem system) {
        var flood = new Flood();
        var flooded = system.actor(Flood_FloodedRef.spec(flood.handled));
        for (int i = 0; i < PRODUCERS; i++) {
            Thread.ofPlatform().daemon().name("producer-" + i).start(() -> flood.produce(flooded));
        }
        return flood;
    }

    private void produce(Flood_FloodedRef flooded) {
        var drop = new Flooded.Drop();
        while (true) {
            if (backlog() > BACKLOG) {
                LockSupport.parkNanos(PAUSE_NANOS);
                continue;
            }
            for (int i = 0; i < BATCH; i++) {
                flooded.send(drop);
            }
            sent.addAndGet(BATCH);
        }
    }

    private long backlog() {
        return sent.get() - handled.get();
    }

    @Override
    public long handled() {
        return handled.get();
    }

    @Override
    public boolean hasWork() {
        return backlog() >= MIN_BACKLOG;
    }

    @Actor
    static final class Flooded {
        record Drop() {}

        /** A few hundred nanoseconds of work, so that the producers can keep up without occupying all cores. */
        private static final int STEPS = 50;

        private final AtomicLong handled;

        @SuppressWarnings("unused") // written only to consume CPU time
        private long state = 1;

        Flooded(AtomicLong handled) {
            this.handled = handled;
        }

        @On
        void drop(Drop message) {
            for (int i = 0; i < STEPS; i++) {
                state ^= state << 13;
                state ^= state >>> 7;
                state ^= state << 17;
            }
            handled.lazySet(handled.getPlain() + 1);
        }
    }
}
