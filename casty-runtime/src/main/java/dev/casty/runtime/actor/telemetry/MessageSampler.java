package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.time.Scheduler;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages to report to listeners that accept sampling: the first few per actor class in each period. Rare
 * messages are therefore all reported, and a flood costs almost nothing. Senders race for the last samples, which is
 * harmless.
 */
final class MessageSampler {
    /** Together with the quota, this allows 10,000 samples per second for each actor class. */
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int SAMPLES_PER_PERIOD = 500;

    private final Scheduler scheduler;
    private volatile int period;
    private volatile boolean stopped;

    private final ClassValue<Quota> quotas = new ClassValue<>() {
        @Override
        protected Quota computeValue(Class<?> actor) {
            return new Quota(actor);
        }
    };

    /** A cache in front of the class value, indexed by the low bits of the class's hash. Races are benign. */
    private final @Nullable Quota[] cache = new Quota[64];

    /** The samples left for one actor class. */
    private static final class Quota {
        private final Class<?> actor;
        private int period;
        private int remaining = SAMPLES_PER_PERIOD;

        Quota(Class<?> actor) {
            this.actor = actor;
        }
    }

    private Quota quotaOf(Class<?> actor) {
        int slot = actor.hashCode() & cache.length - 1;
        var cached = cache[slot];
        if (cached == null || cached.actor != actor) {
            cached = quotas.get(actor);
            cache[slot] = cached;
        }
        return cached;
    }

    MessageSampler(Scheduler scheduler) {
        this.scheduler = scheduler;
        tickLater();
    }

    private void tickLater() {
        scheduler.schedule(PERIOD_NANOS, () -> {
            if (!stopped) {
                int next = period + 1;
                period = next;
                ListenerEpoch.advance();
                tickLater();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    /** Returns whether to report a message to an actor of this class. */
    boolean take(Class<?> actor) {
        var quota = quotaOf(actor);
        int now = period;
        if (quota.period != now) {
            quota.period = now;
            quota.remaining = SAMPLES_PER_PERIOD;
        }
        if (quota.remaining <= 0) {
            return false;
        }
        quota.remaining--;
        return true;
    }
}
