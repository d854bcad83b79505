package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * What a node says of its store to each node that it meets. One of an earlier version says nothing but the number, and reads no more.
 *
 * @param store its number
 * @param knowsScopes whether it can be asked for states in other scopes
 * @param knowsCharters whether it understands that founders change
 * @param hasJournal whether what it has promised outlives its process: so it may become a founder
 * @param answersInquiries whether programs that look into nodes can ask it
 * @param sharesJournal whether its journal is one that all nodes have
 * @param isNew whether it has yet to be added to those between which shards are shared out
 * @param isOutdated whether it has found that its journal is an older copy. It says so to all as soon as it knows
 * @param charter who decides, as far as it knows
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

    /** Of this version. */
    static StoreAnnouncement of(long store, boolean hasJournal, Charter charter) {
        return new StoreAnnouncement(store, true, true, hasJournal, true, false, false, false, charter);
    }

    /** The same of a node that shares its journal with all others, or does not. */
    StoreAnnouncement sharing(boolean isShared) {
        return new StoreAnnouncement(
                store, knowsScopes, knowsCharters, hasJournal, answersInquiries, isShared, isNew, isOutdated, charter);
    }

    /** The same of a node that has yet to be added, or has not. */
    StoreAnnouncement asNew(boolean isToBeAdded) {
        return new StoreAnnouncement(
                store,
                knowsScopes,
                knowsCharters,
                hasJournal,
                answersInquiries,
                sharesJournal,
                isToBeAdded,
                isOutdated,
                charter);
    }

    /** The same of a node whose journal is an older copy, or is not. */
    StoreAnnouncement asOutdated(boolean isOlderCopy) {
        return new StoreAnnouncement(
                store,
                knowsScopes,
                knowsCharters,
                hasJournal,
                answersInquiries,
                sharesJournal,
                isNew,
                isOlderCopy,
                charter);
    }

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

    /** Reads one. It is hostile. */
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
