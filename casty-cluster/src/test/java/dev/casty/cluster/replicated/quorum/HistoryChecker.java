package dev.casty.cluster.replicated.quorum;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that each key has a single history. Of any two acknowledged states, one must be a prefix of the other, and all
 * of them must be prefixes of what a new primary recovers.
 */
final class HistoryChecker {
    private final Map<String, List<Long>> longest = new HashMap<>();
    /** The write IDs of all deleted states. */
    private final Set<Long> deletedIds = new HashSet<>();
    /** The states that clients have tried to delete. */
    private final Map<String, Set<List<Long>>> deletions = new HashMap<>();

    private long acknowledgements;
    private long deleted;
    private long refusals;
    private long openings;

    /** Records an attempt to delete a key, whose outcome may only become visible later. */
    void deletes(String key, WriteHistory history) {
        deletions.computeIfAbsent(key, _ -> new HashSet<>()).add(history.ids());
    }

    /** Records an acknowledged deletion. */
    void deleted(String key, WriteHistory history) {
        deleted++;
        if (!wasDeleted(key, history) && !wasReplaced(key, history)) {
            longest.put(key, List.of());
            deletedIds.addAll(history.ids());
        }
    }

    /** Returns whether a state, or a prefix of it, was deleted. */
    private boolean wasDeleted(String key, WriteHistory history) {
        return history.ids().stream().anyMatch(deletedIds::contains);
    }

    /** Starts a new incarnation of the key if an unacknowledged deletion explains the given history. */
    private void detectRecreation(String key, WriteHistory history) {
        var known = longest.getOrDefault(key, List.of());
        if (!known.isEmpty() && !history.ids().contains(known.getFirst())) {
            deletionsOf(key, known).findFirst().ifPresent(each -> {
                longest.put(key, List.of());
                deletedIds.addAll(each);
            });
        }
    }

    /** Returns whether a client tried to delete this state, and the key has started again since. IDs grow with time. */
    private boolean wasReplaced(String key, WriteHistory history) {
        var known = longest.getOrDefault(key, List.of());
        return !known.isEmpty() && deletionsOf(key, history.ids()).anyMatch(each -> each.getLast() < known.getFirst());
    }

    /** Returns the states that clients have tried to delete, and that start with the given writes. */
    private Stream<List<Long>> deletionsOf(String key, List<Long> writes) {
        return deletions.getOrDefault(key, Set.of()).stream()
                .filter(each -> each.size() >= writes.size()
                        && each.subList(0, writes.size()).equals(writes));
    }

    /** Records the acknowledgment of the history's last write, which may arrive late. */
    void acknowledged(String key, WriteHistory history) {
        acknowledgements++;
        if (wasDeleted(key, history) || wasReplaced(key, history)) {
            return; // A late acknowledgment of a state that has since been deleted.
        }
        detectRecreation(key, history);
        var known = longest.getOrDefault(key, List.of());
        if (history.ids().size() < known.size()) {
            expect(
                    known,
                    history.ids(),
                    "the change " + history.ids().getLast() + " of " + key + " was acknowledged late");
        } else {
            expect(history.ids(), known, "the change " + history.ids().getLast() + " of " + key + " was acknowledged");
            longest.put(key, history.ids());
        }
    }

    /** Checks the state that a new primary has recovered. */
    void opened(String key, WriteHistory history) {
        openings++;
        if (wasDeleted(key, history)) {
            throw new AssertionError("a deleted state of " + key + " was resurrected: " + history.ids());
        }
        detectRecreation(key, history);
        expect(history.ids(), longest.getOrDefault(key, List.of()), "an owner began with " + key);
    }

    void refused() {
        refusals++;
    }

    private static void expect(List<Long> longer, List<Long> shorter, String when) {
        int same = 0;
        while (same < Math.min(longer.size(), shorter.size())
                && longer.get(same).equals(shorter.get(same))) {
            same++;
        }
        if (same < shorter.size()) {
            throw new AssertionError(when + ", and the histories diverge after " + same + " changes: "
                    + longer.subList(same, longer.size()) + " and " + shorter.subList(same, shorter.size()));
        }
    }

    long acknowledgements() {
        return acknowledgements;
    }

    long deleted() {
        return deleted;
    }

    long openings() {
        return openings;
    }

    @Override
    public String toString() {
        return acknowledgements + " acknowledged, " + refusals + " refused, " + openings + " keys read by new owners";
    }
}
