package dev.casty.runtime.telemetry;

import dev.casty.runtime.time.Scheduler;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages to report to listeners that accept sampling: the first few per actor class in each period. Rare
 * messages are therefore all reported, and a flood costs almost nothing. Senders race for the last samples, which is
 * harmless.
 */
final class Samples {
    /** Together with the quota, this allows 10,000 samples per second for each actor class. */
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int IN_A_PERIOD = 500;

    private final Scheduler scheduler;
    private volatile int period;
    private volatile boolean ended;

    private final ClassValue<Share> shares = new ClassValue<>() {
        @Override
        protected Share computeValue(Class<?> actor) {
            return new Share(actor);
        }
    };

    /** A cache in front of the class value, indexed by the low bits of the class's hash. Races are benign. */
    private final @Nullable Share[] nearby = new Share[64];

    /** The samples left for one actor class. */
    private static final class Share {
        private final Class<?> actor;
        private int period;
        private int left = IN_A_PERIOD;

        Share(Class<?> actor) {
            this.actor = actor;
        }
    }

    private Share shareOf(Class<?> actor) {
        int place = actor.hashCode() & nearby.length - 1;
        var near = nearby[place];
        if (near == null || near.actor != actor) {
            near = shares.get(actor);
            nearby[place] = near;
        }
        return near;
    }

    Samples(Scheduler scheduler) {
        this.scheduler = scheduler;
        tickLater();
    }

    private void tickLater() {
        scheduler.schedule(PERIOD_NANOS, () -> {
            if (!ended) {
                int next = period + 1;
                period = next;
                Attention.next();
                tickLater();
            }
        });
    }

    void end() {
        ended = true;
    }

    /** Returns whether to report a message to an actor of this class. */
    boolean take(Class<?> actor) {
        var share = shareOf(actor);
        int now = period;
        if (share.period != now) {
            share.period = now;
            share.left = IN_A_PERIOD;
        }
        if (share.left <= 0) {
            return false;
        }
        share.left--;
        return true;
    }
}
