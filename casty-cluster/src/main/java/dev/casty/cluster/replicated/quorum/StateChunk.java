package dev.casty.cluster.replicated.quorum;

import dev.casty.journal.Entry;
import java.util.List;

/** A part of a state that is being transferred. The receiver's old state stays valid until the last chunk is stored. */
public record StateChunk(boolean first, boolean last, ReplicaHead head, List<Entry> entries) {
    /** Returns the only chunk of a state that is not split. */
    static StateChunk whole(ReplicaHead head, List<Entry> entries) {
        return new StateChunk(true, true, head, entries);
    }

    long payloadBytes() {
        return entries.stream().mapToLong(each -> each.payload().length).sum();
    }
}
