package dev.casty.cluster.placement;

/**
 * The facts about a store that decide which shards it gets.
 *
 * @param zone the zone that its node declares, or an empty string
 * @param isDurable whether its states survive a restart, which they don't on a node without a journal
 */
public record StoreProfile(String zone, boolean isDurable) {
    /** The profile of every node on a shared journal, where neither a zone nor a disk matters. */
    public static final StoreProfile SHARED = new StoreProfile("", true);
}
