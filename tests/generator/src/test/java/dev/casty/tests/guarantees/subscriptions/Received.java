package dev.casty.tests.guarantees.subscriptions;

import java.util.List;

/** The events that a {@link Listener} has stored, and the cause of each {@code SubscriptionEnded} that it has had. */
public record Received(List<Integer> events, List<String> endings) {
    /** Whether the listener has nothing more to wait for. */
    public boolean isCurrent(List<Integer> published) {
        return !endings.isEmpty() || events.size() >= published.size();
    }

    /**
     * Returns what the listener must have received. A subscription may end only if the topic has dropped the next
     * event, or if the storage has lost commits.
     */
    public Received expected(List<Integer> published, boolean hasLostCommits) {
        if (endings.isEmpty() || !(hasLostCommits || published.size() - events.size() > Topic.KEEP)) {
            return new Received(published, List.of());
        }
        return new Received(published.subList(0, Math.min(events.size(), published.size())), endings.subList(0, 1));
    }
}
