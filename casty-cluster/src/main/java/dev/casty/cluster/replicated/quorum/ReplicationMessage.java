package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import java.util.List;

/** A message between a shard's primary and a backup. Messages stay in order while the connection lasts. */
public sealed interface ReplicationMessage {
    Shard shard();

    /** The epoch of the primary that sends or receives the message. */
    long epoch();

    /** The journal entries that the message carries. */
    default List<Entry> entries() {
        return List.of();
    }

    /** A message from a primary to a backup. */
    sealed interface Request extends ReplicationMessage {}

    /** A message from a backup to a primary. */
    sealed interface Response extends ReplicationMessage {}

    /** A request that modifies a replica. The writes of a round are numbered from 1, so that gaps can be detected. */
    sealed interface Write extends Request {
        int round();

        /** The position in the round. */
        long index();

        String key();
    }

    /** Starts a round, numbered higher than the last: the backup rejects older epochs and reports its heads. */
    record StartRound(Shard shard, long epoch, int round) implements Request {}

    /** Asks for the state of a key. */
    record Fetch(Shard shard, long epoch, String key) implements Request {}

    /** A chunk of a state that replaces the backup's. */
    record Install(Shard shard, long epoch, int round, long index, String key, StateChunk chunk) implements Write {
        @Override
        public List<Entry> entries() {
            return chunk.entries();
        }
    }

    /** Removes a key from the backup. */
    record Drop(Shard shard, long epoch, int round, long index, String key) implements Write {}

    /** Appends one entry to a state. */
    record Append(Shard shard, long epoch, int round, long index, String key, ReplicaHead head, Entry entry)
            implements Write {
        @Override
        public List<Entry> entries() {
            return List.of(entry);
        }
    }

    /** The head of one key. */
    record KeyHead(String key, ReplicaHead head) {}

    /** A page of the backup's heads. */
    record Heads(Shard shard, long epoch, int round, boolean last, List<KeyHead> heads) implements Response {}

    /** A chunk of a requested state. */
    record Fetched(Shard shard, long epoch, String key, StateChunk chunk) implements Response {
        @Override
        public List<Entry> entries() {
            return chunk.entries();
        }
    }

    /** Confirms that all writes of the round up to the index are durable. */
    record Ack(Shard shard, long epoch, int round, long index) implements Response {}

    /** Reports that a write of the round was lost or has failed, so the primary must start a new round. */
    record RoundFailed(Shard shard, long epoch, int round) implements Response {}

    /** Reports that the primary has been superseded, because the backup has promised a newer epoch. */
    record StaleEpoch(Shard shard, long epoch, long newer) implements Response {}
}
