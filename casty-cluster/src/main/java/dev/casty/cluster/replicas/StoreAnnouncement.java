package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * The message in which a node tells each new peer its storage ID and capabilities. Early Casty versions send and read
 * only the ID.
 *
 * @param knowsScopes whether the node answers queries for states in other scopes
 * @param knowsCharters whether it supports changes to the founders
 * @param hasJournal whether its promises survive a restart, which qualifies it as a founder
 * @param answersInquiries whether it answers inspection requests
 * @param sharesJournal whether it uses a shared journal
 * @param isNew whether it has yet to be added to the nodes that shards are assigned to
 * @param isOutdated whether it has found its journal to be stale, which it announces to all peers immediately
 * @param charter the newest voter configuration that it knows
 */
record StoreAnnouncement(
        long store,
        boolean knowsScopes,
        boolean knowsCharters,
        boolean hasJournal,
        boolean answersInquiries,
        boolean sharesJournal,
        boolean isNew,
        boolean isOutdated,
        Charter charter) {
    private static final int KNOWS_SCOPES = 1;
    private static final int KNOWS_CHARTERS = 2;
    private static final int HAS_JOURNAL = 4;
    private static final int HAS_CHARTER = 8;
    private static final int ANSWERS_INQUIRIES = 16;
    private static final int SHARES_JOURNAL = 32;
    private static final int IS_NEW = 64;
    private static final int IS_OUTDATED = 128;

    void write(ByteBuf out) {
        boolean hasCharter = charter.number() >= 0;
        out.writeLong(store)
                .writeByte((knowsScopes ? KNOWS_SCOPES : 0)
                        | (knowsCharters ? KNOWS_CHARTERS : 0)
                        | (hasJournal ? HAS_JOURNAL : 0)
                        | (answersInquiries ? ANSWERS_INQUIRIES : 0)
                        | (sharesJournal ? SHARES_JOURNAL : 0)
                        | (isNew ? IS_NEW : 0)
                        | (isOutdated ? IS_OUTDATED : 0)
                        | (hasCharter ? HAS_CHARTER : 0));
        if (hasCharter) {
            charter.write(out);
        }
    }

    /** Reads an announcement from untrusted input. */
    static StoreAnnouncement read(ByteBuf in) {
        long store = Primitives.readLong(in);
        int said = in.isReadable() ? Primitives.readByte(in) : 0;
        return new StoreAnnouncement(
                store,
                (said & KNOWS_SCOPES) != 0,
                (said & KNOWS_CHARTERS) != 0,
                (said & HAS_JOURNAL) != 0,
                (said & ANSWERS_INQUIRIES) != 0,
                (said & SHARES_JOURNAL) != 0,
                (said & IS_NEW) != 0,
                (said & IS_OUTDATED) != 0,
                (said & HAS_CHARTER) == 0 ? Charter.NONE : Charter.read(in));
    }
}
