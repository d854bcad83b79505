package dev.casty.cluster.replicas;

import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.Waker;
import java.util.Objects;

/**
 * Wakes replicated actors that have reminders. The journal of each node with a copy knows when that is; if all nodes share one, the actor's owner asks it. A journal tells
 * of an actor again until the actor has changed, and {@link PendingWakeUps} sees to it in between.
 */
final class SleepingReplicas {
    private final PendingWakeUps wakeUps;
    private final Loop loop;
    private final Waker waker;

    /**
     * Of one node.
     *
     * @param journal where its copies are
     */
    SleepingReplicas(HostedSystem local, OpenJournal journal, PendingWakeUps wakeUps, Loop loop) {
        this.wakeUps = wakeUps;
        this.loop = loop;
        waker = local.ownJournal() == null
                ? local.waker(journal, this::wake)
                : Objects.requireNonNull(local.ownWaker(), "waker");
    }

    /** From now on actors are woken. */
    void begin() {
        waker.begin();
    }

    /** The journal is about to know when an actor wants to be woken. */
    void expect(long wakeMillis) {
        waker.expect(wakeMillis);
    }

    /** The same with a record of this node's copy, after which the journal's earlier word of the actor counts no more. On the loop. */
    void changed(String key, long wakeMillis) {
        wakeUps.remove(key);
        waker.expect(wakeMillis);
    }

    void stop() {
        waker.stop();
    }

    /** Wakes the actor of which the journal has a copy under this key. Any thread. */
    void wake(String key) {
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
