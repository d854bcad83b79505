package dev.casty.runtime.actor.subscription;

import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Delays an actor's next event after the commit of an earlier one has failed, as on a full disk. The recovered instance
 * subscribes from its stored position, and would otherwise repeat the handler at once. Thread-safe.
 */
final class CommitBackoff implements DeferredEffect {
    private final ExponentialBackoff backoff = new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(30));
    private boolean hasFailed;
    private boolean isPaused;
    private long resumeNanos;

    /** Returns how long the next event must wait. Commits that have failed together count once. */
    synchronized long pauseNanos(LongSupplier nanoTime) {
        if (!hasFailed && !isPaused) {
            return 0;
        }
        long now = nanoTime.getAsLong();
        isPaused &= resumeNanos - now > 0;
        if (hasFailed && !isPaused) {
            isPaused = true;
            resumeNanos = now + backoff.nextNanos();
        }
        hasFailed = false;
        return isPaused ? resumeNanos - now : 0;
    }

    @Override
    public synchronized void release() {
        backoff.reset();
    }

    @Override
    public synchronized void refuse(String reason, Throwable cause) {
        hasFailed = true;
    }

    @Override
    public boolean mayReleaseOnAnyThread() {
        return true;
    }
}
