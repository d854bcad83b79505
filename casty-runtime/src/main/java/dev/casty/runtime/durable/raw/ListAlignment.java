package dev.casty.runtime.durable.raw;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the elements of a list in its next version. An equal element in another place is not the same element. */
final class ListAlignment {
    private ListAlignment() {}

    /**
     * Returns the new index of each wanted element, by its old one. Returns null if one of them is gone or out of order, or
     * if it can't be told from a new element.
     */
    static <T> @Nullable Map<Integer, Integer> find(List<T> before, List<T> after, Set<T> wanted) {
        var first = scan(before, after, wanted, 1);
        var last = scan(before, after, wanted, -1);
        int added = after.size() - before.size();
        if (first == null
                || first.equals(last)
                || (added >= 0 && after.subList(0, before.size()).equals(before))) {
            return first;
        }
        return added >= 0 && after.subList(added, after.size()).equals(before) ? last : null;
    }

    private static <T> @Nullable Map<Integer, Integer> scan(List<T> before, List<T> after, Set<T> wanted, int step) {
        var indexes = new HashMap<Integer, Integer>();
        int next = step > 0 ? 0 : after.size() - 1;
        for (int old = step > 0 ? 0 : before.size() - 1; old >= 0 && old < before.size(); old += step) {
            while (wanted.contains(before.get(old)) && !indexes.containsKey(old)) {
                if (next < 0 || next == after.size()) {
                    return null;
                } else if (after.get(next).equals(before.get(old))) {
                    indexes.put(old, next);
                }
                next += step;
            }
        }
        return indexes;
    }
}
