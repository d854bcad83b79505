package dev.casty.cluster.storage;

import dev.casty.cluster.previous.Capabilities;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * The message in which a node describes its storage to each new peer.
 *
 * @param hasJournal whether its promises survive a restart, which qualifies it as a founder
 * @param sharesJournal whether it uses a shared journal
 * @param isNew whether it has yet to be added to the nodes that shards are assigned to
 * @param isStale whether it has found its journal to be stale, which it announces to all peers immediately
 * @param voters the newest voter configuration that it knows
 */
public record StorageAnnouncement(
        long storageId, boolean hasJournal, boolean sharesJournal, boolean isNew, boolean isStale, VoterConfig voters) {
    private static final int HAS_JOURNAL = 4;
    private static final int HAS_VOTERS = 8;
    private static final int SHARES_JOURNAL = 32;
    private static final int IS_NEW = 64;
    private static final int IS_STALE = 128;

    /** Returns the announcement of a node that uses a shared journal. */
    public static StorageAnnouncement ofSharedJournal(long storageId, boolean isNew) {
        return new StorageAnnouncement(storageId, false, true, isNew, false, VoterConfig.NONE);
    }

    public void write(ByteBuf out) {
        boolean hasVoters = voters.number() >= 0;
        out.writeLong(storageId)
                .writeByte(Capabilities.STORAGE_FLAGS
                        | (hasJournal ? HAS_JOURNAL : 0)
                        | (sharesJournal ? SHARES_JOURNAL : 0)
                        | (isNew ? IS_NEW : 0)
                        | (isStale ? IS_STALE : 0)
                        | (hasVoters ? HAS_VOTERS : 0));
        if (hasVoters) {
            voters.write(out);
        }
    }

    /** Reads an announcement from untrusted input. */
    public static StorageAnnouncement read(ByteBuf in) {
        long storageId = Primitives.readLong(in);
        int flags = Primitives.readByte(in);
        return new StorageAnnouncement(
                storageId,
                (flags & HAS_JOURNAL) != 0,
                (flags & SHARES_JOURNAL) != 0,
                (flags & IS_NEW) != 0,
                (flags & IS_STALE) != 0,
                (flags & HAS_VOTERS) == 0 ? VoterConfig.NONE : VoterConfig.read(in));
    }
}
