package dev.casty.cluster.wakeup;

import dev.casty.cluster.eventual.VersionStore;
import dev.casty.cluster.quorum.OfflineReplica;
import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.WakeUpPoller;
import java.util.Objects;

/**
 * Wakes replicated actors whose reminders or deliveries are due. Every node with a replica learns the time from its own
 * journal; with a shared journal, only the owner polls for it. The journal reports an actor repeatedly until its state
 * changes, and {@link PendingWakeUps} retries in between.
 */
public final class ReplicaWaker {
    private final PendingWakeUps wakeUps;
    private final Loop loop;
    private final WakeUpPoller waker;

    public ReplicaWaker(HostedSystem local, OpenJournal journal, PendingWakeUps wakeUps, Loop loop) {
        this.wakeUps = wakeUps;
        this.loop = loop;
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

    /** Wakes the actor whose replica is stored under this journal key. Thread-safe. */
    public void wake(String key) {
        if (ReplicatedName.isKey(key)) {
            wakeActor(key);
        } else if (key.startsWith(OfflineReplica.PREFIX)) {
            wakeActor(key.substring(OfflineReplica.PREFIX.length()));
        } else if (key.startsWith(VersionStore.PREFIX)) {
            wakeActor(key.substring(VersionStore.PREFIX.length()));
        }
    }

    private void wakeActor(String key) {
        loop.execute(() -> wakeUps.add(key));
    }
}
