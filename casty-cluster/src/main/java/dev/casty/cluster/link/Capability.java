package dev.casty.cluster.link;

/**
 * A feature that a node may lack because it runs another version of Casty. A node uses such a feature with a peer only
 * if {@link PeerLink#supports} returns true, because a peer closes the connection on an item that it doesn't know.
 *
 * <p>To add a feature, add a constant. That needs no new protocol version, because nodes ignore unknown names.
 */
public enum Capability {
    /** Answers whether a name has a state in another scope. */
    SCOPE_QUERIES("scope-queries"),

    /** Answers the requests of inspection tools, such as the dashboard. */
    INSPECTION("inspection"),

    /** Lists the keys of its shards. */
    KEY_QUERIES("key-queries"),

    /** Answers an operator's requests to list or repair effects, and to read states. */
    ADMIN("admin"),

    /** Reads states with calls, {@code once} requests, events, tombstones and stashed deliveries. */
    CALLS_AND_EVENTS("calls-and-events"),

    /** Discards its actors when a shared journal has lost acknowledged commits. */
    LOST_COMMITS("lost-commits"),

    /** Handles compensations, deliveries to existing actors and calls without a deadline, and reads their states. */
    DELIVERY_TERMS("delivery-terms"),

    /** Accepts messages to keyed actors that have not been located, and barriers for all actors of a shard. */
    SHARD_ROUTES("shard-routes"),

    /** Tells a watch that follows a keyed actor whether the actor has stopped since this node took it over. */
    MOVED_WATCHES("moved-watches"),

    /** Holds its actors for transactions that other nodes coordinate. */
    TRANSACTIONS("transactions"),

    /** Replays the edits of every kind of collection, including a {@code Queue}. */
    COLLECTION_EDITS("collection-edits"),

    /** Answers whether it is spawning an actor. */
    PENDING_SPAWNS("pending-spawns"),

    /** Reassembles replicated entries that are larger than a message. */
    FRAGMENTS("fragments"),

    /** Rejects the changes of read-only messages. */
    READ_ONLY_MESSAGES("read-only-messages"),

    /** Places shards by the zones and journals that the nodes have declared, with a bound on each node's load. */
    BALANCED_PLACEMENT("balanced-placement"),

    /** Pauses and copies its journal for a backup. */
    BACKUP("backup"),

    /** Reports in which scopes it stores each kind of name, and announces every addition. */
    SCOPE_SUMMARIES("scope-summaries"),

    /** Acknowledges the notice that an actor is stopping, and needs it only if it may have a route to that actor. */
    STOP_NOTICES("stop-notices"),
    /** Announces its roles, places actors only on nodes with their role, and creates an actor when its home asks. */
    ROLES("roles");

    private final String wireName;

    Capability(String wireName) {
        this.wireName = wireName;
    }

    /** Returns the name that nodes announce, which must never change. */
    String wireName() {
        return wireName;
    }
}
