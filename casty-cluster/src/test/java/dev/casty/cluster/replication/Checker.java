package dev.casty.cluster.replication;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each key has a single history. Of any two acknowledged states, one must be a prefix of the other, and all
 * of them must be prefixes of what a new primary recovers.
 */
final class Checker {
    private final Map<String, List<Long>> longest = new HashMap<>();
    /** The write IDs of all deleted states. */
    private final Set<Long> buried = new HashSet<>();
    /** The states that clients have tried to delete. */
    private final Map<String, Set<List<Long>>> deletions = new HashMap<>();

    private long acknowledgements;
    private long deleted;
    private long refusals;
    private long openings;

    /** Records an attempt to delete a key, whose outcome may only become visible later. */
    void deletes(String key, Story story) {
        deletions.computeIfAbsent(key, any -> new HashSet<>()).add(story.ids());
    }

    /** Records an acknowledged deletion. */
    void deleted(String key, Story story) {
        deleted++;
        if (!isBuried(key, story)) {
            longest.put(key, List.of());
            buried.addAll(story.ids());
        }
    }

    /** Returns whether a state, or a prefix of it, was deleted. */
    private boolean isBuried(String key, Story story) {
        return story.ids().stream().anyMatch(buried::contains);
    }

    /** Starts a new incarnation of the key if an unacknowledged deletion explains the given history. */
    private void notice(String key, Story story) {
        var known = longest.getOrDefault(key, List.of());
        if (!known.isEmpty() && !story.ids().contains(known.getFirst())) {
            deletions.getOrDefault(key, Set.of()).stream()
                    .filter(each -> each.size() >= known.size()
                            && each.subList(0, known.size()).equals(known))
                    .findFirst()
                    .ifPresent(each -> {
                        longest.put(key, List.of());
                        buried.addAll(each);
                    });
        }
    }

    /** Records the acknowledgment of the history's last write, which may arrive late. */
    void acknowledged(String key, Story story) {
        acknowledgements++;
        if (isBuried(key, story)) {
            return; // A late acknowledgment of a state that has since been deleted.
        }
        notice(key, story);
        var known = longest.getOrDefault(key, List.of());
        if (story.ids().size() < known.size()) {
            expect(known, story.ids(), "the change " + story.ids().getLast() + " of " + key + " was acknowledged late");
        } else {
            expect(story.ids(), known, "the change " + story.ids().getLast() + " of " + key + " was acknowledged");
            longest.put(key, story.ids());
        }
    }

    /** Checks the state that a new primary has recovered. */
    void opened(String key, Story story) {
        openings++;
        if (isBuried(key, story)) {
            throw new AssertionError("a deleted state of " + key + " was resurrected: " + story.ids());
        }
        notice(key, story);
        expect(story.ids(), longest.getOrDefault(key, List.of()), "an owner began with " + key);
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
