package dev.casty.cluster.replicated.quorum;

import dev.casty.journal.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * One replica's copy of an actor's state.
 *
 * @param head the position of its last entry
 * @param entries the journal entries that make up the state, oldest first; empty if the actor was deleted
 */
public record ReplicaState(ReplicaHead head, List<Entry> entries) {
    /** The state of a key that was never written. */
    public static final ReplicaState EMPTY = new ReplicaState(ReplicaHead.NONE, List.of());

    /** The maximum size of a chunk, unless it consists of a single larger entry. */
    private static final int CHUNK_BYTES = 128 * 1024;

    public ReplicaState {
        entries = List.copyOf(entries);
    }

    /** Splits the entries into chunks that fit in a message. Returns at least one. */
    List<StateChunk> chunks() {
        var chunks = new ArrayList<StateChunk>();
        var chunk = new ArrayList<Entry>();
        int bytes = 0;
        for (var each : entries) {
            if (!chunk.isEmpty() && bytes + each.payload().length > CHUNK_BYTES) {
                chunks.add(new StateChunk(chunks.isEmpty(), false, head, chunk));
                chunk = new ArrayList<>();
                bytes = 0;
            }
            chunk.add(each);
            bytes += each.payload().length;
        }
        chunks.add(new StateChunk(chunks.isEmpty(), true, head, chunk));
        return chunks;
    }
}
