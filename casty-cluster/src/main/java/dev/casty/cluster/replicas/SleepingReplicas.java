package dev.casty.cluster.replicas;

import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.Waker;
import java.util.Objects;

/**
 * Wakes replicated actors whose reminders or deliveries are due. Every node with a replica learns the time from its own
 * journal; with a shared journal, only the owner polls for it. The journal reports an actor repeatedly until its state
 * changes, and {@link PendingWakeUps} retries in between.
 */
public final class SleepingReplicas {
    private final PendingWakeUps wakeUps;
    private final Loop loop;
    private final Waker waker;

    SleepingReplicas(HostedSystem local, OpenJournal journal, PendingWakeUps wakeUps, Loop loop) {
        this.wakeUps = wakeUps;
        this.loop = loop;
        waker = local.ownJournal() == null
                ? local.waker(journal, this::wake)
                : Objects.requireNonNull(local.ownWaker(), "waker");
    }

    void begin() {
        waker.begin();
    }

    /** Announces a wake-up time that is about to be written to the journal. */
    void expect(long wakeMillis) {
        waker.expect(wakeMillis);
    }

    /** Like {@link #expect}, and cancels the actor's pending wake-up, which the new record supersedes. On the loop. */
    void changed(String key, long wakeMillis) {
        wakeUps.remove(key);
        waker.expect(wakeMillis);
    }

    void stop() {
        waker.stop();
    }

    /** Wakes the actor whose replica is stored under this journal key. Thread-safe. */
    public void wake(String key) {
        if (ReplicaName.isKey(key)) {
            wakeActor(key);
        } else if (key.startsWith(JournaledCopy.PREFIX)) {
            wakeActor(key.substring(JournaledCopy.PREFIX.length()));
        } else if (key.startsWith(UncoordinatedStore.PREFIX)) {
            wakeActor(key.substring(UncoordinatedStore.PREFIX.length()));
        }
    }

    private void wakeActor(String key) {
        loop.execute(() -> wakeUps.add(key));
    }
}
