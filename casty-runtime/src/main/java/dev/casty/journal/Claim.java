package dev.casty.journal;

/**
 * A fencing token for a range of keys in a shared journal. It entitles a node to write the range's entries until the
 * range is {@linkplain OpenSharedJournal#fence fenced} with a greater token.
 *
 * @param range the number of the range, which is never negative. Each clustered actor belongs to one range
 * @param token the fencing token, which increases whenever the range gets a new owner
 * @since 0.1.0
 */
public record Claim(int range, long token) {}
