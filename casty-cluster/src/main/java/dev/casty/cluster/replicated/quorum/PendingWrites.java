package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.journal.Receipt;
import java.util.ArrayDeque;
import java.util.Deque;

/** The queue of a shard's writes that are waiting for enough replicas to acknowledge them. Runs on the loop. */
final class PendingWrites {
    private final Deque<Pending> waiting = new ArrayDeque<>(1);

    /** A waiting write, with its position among the shard's writes and its submission time. */
    private record Pending(long position, String key, long since, Receipt receipt) {}

    void add(long position, String key, long now, Receipt receipt) {
        waiting.add(new Pending(position, key, now, receipt));
    }

    /**
     * Takes over the writes of this owner's previous epoch. They are in the local store, so the initial sync replicates
     * them ahead of any new write.
     */
    void takeOver(PendingWrites previous, long now) {
        previous.waiting.forEach(each -> add(0, each.key(), now, each.receipt()));
        previous.waiting.clear();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean hasOlderThan(long time) {
        var oldest = waiting.peek();
        return oldest != null && oldest.since() < time;
    }

    /** Completes all writes up to the given position. */
    void acknowledge(long position) {
        for (var first = waiting.peek(); first != null && first.position() <= position; first = waiting.peek()) {
            waiting.remove();
            first.receipt().safe();
        }
    }

    /** Fails all writes. Each of them may or may not have been stored. */
    void failAll(Shard shard, String reason) {
        for (var first = waiting.poll(); first != null; first = waiting.poll()) {
            first.receipt()
                    .failed(new StateUnavailableException("the last write of " + first.key()
                            + " may or may not have been stored: its node gave up shard " + shard + " because "
                            + reason));
        }
    }
}
