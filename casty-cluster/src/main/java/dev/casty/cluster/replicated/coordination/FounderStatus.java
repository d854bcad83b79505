package dev.casty.cluster.replicated.coordination;

import java.util.List;

/**
 * The current founders as one node sees them, by name.
 *
 * @param absent the founders that are down or unreachable
 */
public record FounderStatus(List<String> all, List<String> absent) {
    /** The status before the founders have met. */
    public static final FounderStatus UNKNOWN = new FounderStatus(List.of(), List.of());

    public int liveCount() {
        return all.size() - absent.size();
    }
}
