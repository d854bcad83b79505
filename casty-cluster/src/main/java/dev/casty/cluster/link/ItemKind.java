package dev.casty.cluster.link;

/** The type codes that start each item, a protocol message that nodes exchange over a {@link PeerLink}. */
public final class ItemKind {
    public static final int TELL = 1;
    public static final int ASK = 2;
    /** The reply to an ask. */
    public static final int REPLY = 3;
    /** The failure of an ask. */
    public static final int FAILURE = 4;
    /** A reply sent through a {@code ReplyTo} that was passed to another node. */
    public static final int TO_ASKER = 5;
    /** A failure sent through such a {@code ReplyTo}. */
    public static final int FAIL_ASKER = 6;
    /** Stops an actor. */
    public static final int STOP = 7;
    /** Starts watching an actor for termination. */
    public static final int WATCH = 8;

    public static final int UNWATCH = 9;
    /** A watched actor has stopped. */
    public static final int STOPPED = 10;
    /** Asks the directory where a named actor is. */
    public static final int LOCATE = 11;
    /** The response to {@link #LOCATE}. */
    public static final int LOCATED = 12;
    /** Announces a directory entry. */
    public static final int REGISTERED = 13;
    /** The named actor is not on the sending node. */
    public static final int NOT_HERE = 14;

    /** Starts a directory anti-entropy exchange with the sender's digest. */
    public static final int COMPARE = 15;
    /** Ends the response to {@link #COMPARE} with the responder's digest. */
    public static final int COMPARED = 16;

    /** A deadlock detection probe, which follows a chain of blocked asks. */
    public static final int PROBE = 17;

    /** Announces the sender's storage id and the constructors of its actors. */
    public static final int STORE = 18;
    /** A message of the replication protocol. */
    public static final int REPLICATION = 19;
    /** Asks a shard's owner to activate a sharded actor. */
    public static final int ACTIVATE = 20;
    /** The result of {@link #ACTIVATE}. */
    public static final int ACTIVATED = 21;
    /** Asks the receiver to take over an unowned shard. */
    public static final int TAKE = 22;

    /** The sender is leaving and no longer hosts sharded actors. */
    public static final int LEAVING = 23;

    /** A message about the version of a replica that is written without a quorum. */
    public static final int VERSION = 24;

    /** Requests a notification once an actor has handled all earlier messages. */
    public static final int BARRIER = 25;
    /** The response to {@link #BARRIER}. */
    public static final int REACHED = 26;

    /** An actor's mailbox is full, so its senders must wait. */
    public static final int PAUSE = 27;
    /** Ends a {@link #PAUSE}. */
    public static final int RESUME = 28;
    /** Asks whether a {@link #PAUSE} still applies. */
    public static final int RESUME_QUERY = 29;

    /** Carries the sender's {@link Introduction}. */
    public static final int INTRODUCTION = 64;

    /** A request of any {@link RequestKind}. */
    public static final int REQUEST = 65;

    /** The response to {@link #REQUEST}. */
    public static final int RESPONSE = 66;

    /** Like {@link #BARRIER}, for all actors of a shard. */
    public static final int SHARD_BARRIER = 67;

    /** Like {@link #TELL}, to a keyed actor that the sender has not located. */
    public static final int KEYED_TELL = 68;

    /** Like {@link #ASK}, to a keyed actor that the sender has not located. */
    public static final int KEYED_ASK = 69;

    /** Like {@link #WATCH}, for a watch that follows a keyed actor. */
    public static final int MOVED_WATCH = 70;

    /** A part of a {@link #REPLICATION} or {@link #VERSION} item. */
    public static final int FRAGMENT = 71;

    private ItemKind() {}

    /**
     * Returns whether the peer may wait for this item without a timeout and would not request it again. That includes
     * replies, because a delivery attempt has no timeout.
     */
    static boolean isAwaited(int kind) {
        return kind == STOPPED || kind == REACHED || kind == REPLY || kind == FAILURE;
    }
}
