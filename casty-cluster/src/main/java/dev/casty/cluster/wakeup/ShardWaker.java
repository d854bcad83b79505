package dev.casty.cluster.wakeup;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wakes sharded actors whose reminders or deliveries are due. Every node that stores an actor's state learns the time
 * from its own journal; with a shared journal, only the owner polls for it.
 * The journal reports an actor repeatedly until its state
 * changes, and {@link PendingWakeUps} retries in between.
 */
public final class ShardWaker {
    private final PendingWakeUps wakeUps;
    private final Loop loop;
    private final Function<String, @Nullable String> actorKeys;
    private final WakeUpPoller waker;

    /**
     * Creates a waker that has not started.
     *
     * @param actorKeys returns the actor that the storage keeps under a journal key of its own, or null
     */
    public ShardWaker(
            HostedSystem local,
            OpenJournal journal,
            Function<String, @Nullable String> actorKeys,
            PendingWakeUps wakeUps,
            Loop loop) {
        this.wakeUps = wakeUps;
        this.loop = loop;
        this.actorKeys = actorKeys;
        wakeUps.onRefused(local::wakeUpRefused);
        waker = local.ownJournal() == null
                ? local.newWakeUpPoller(journal, this::wake)
                : Objects.requireNonNull(local.ownWakeUpPoller(), "waker");
    }

    public void start() {
        waker.start();
    }

    /** Announces a wake-up time that is about to be written to the journal. */
    public void expect(long wakeMillis) {
        waker.expect(wakeMillis);
    }

    /** Like {@link #expect}, and cancels the actor's pending wake-up, which the new record supersedes. On the loop. */
    public void onStateChanged(String key, long wakeMillis) {
        wakeUps.remove(key);
        waker.expect(wakeMillis);
    }

    public void stop() {
        waker.stop();
    }

    /** Wakes the actor whose state is stored under this journal key. Thread-safe. */
    public void wake(String key) {
        var actor = ShardedName.isKey(key) ? key : actorKeys.apply(key);
        if (actor != null) {
            loop.execute(() -> wakeUps.add(actor));
        }
    }
}
