package dev.casty.cluster.offline;

import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects actors of different scopes, such as {@code /cart} and {@code shared:/cart}, that a copy would give the same
 * path. To save memory, it tracks only the names that occur outside the most common scope.
 */
final class NameCollisions {
    private static final int MAX_EXAMPLES = 5;

    private final ClusterStateForm form = new ClusterStateForm();
    private final Set<String> trackedNames = new HashSet<>();
    private final Map<String, String> sourceByTarget = new HashMap<>();
    private final List<String> examples = new ArrayList<>();
    private long count;

    NameCollisions(List<StoredStates> journals) {
        var sizes = new HashMap<String, Long>();
        forEachPath(journals, path -> sizes.merge(scopeOf(path), 1L, Long::sum));
        if (sizes.size() > 1) {
            var largest = Collections.max(sizes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            forEachPath(journals, path -> {
                if (!scopeOf(path).equals(largest)) {
                    trackedNames.add(nameOf(path));
                }
            });
        }
    }

    /** Returns the state that a source key was converted to, or null if another state has taken its path. */
    @Nullable
    ConvertedState unlessTaken(String sourceKey, @Nullable ConvertedState state) {
        var path = pathOf(sourceKey);
        if (state == null || path == null || !trackedNames.contains(nameOf(path))) {
            return state;
        }
        var other = sourceByTarget.putIfAbsent(state.key(), path);
        if (other != null && ++count <= MAX_EXAMPLES) {
            examples.add(other + " and " + path + " would both become " + state.key());
        }
        return other == null ? state : null;
    }

    void requireNone() {
        if (count > 0) {
            throw new JournalException(
                    String.join("; ", examples) + (count > MAX_EXAMPLES ? "; " + count + " collisions in total" : "")
                            + ". Compare each pair with `show`, then `export` the obsolete state and remove it with"
                            + " `delete --purge`");
        }
    }

    private void forEachPath(List<StoredStates> journals, Consumer<String> action) {
        journals.forEach(each -> each.anyKeyMatches(key -> {
            Optional.ofNullable(pathOf(key)).ifPresent(action);
            return false; // visits all keys
        }));
    }

    private @Nullable String pathOf(String key) {
        return form.covers(key) ? form.path(key) : key;
    }

    /** Includes the prefix of a singleton, which only a shared journal keeps. */
    private static String scopeOf(String path) {
        int end = path.indexOf('/') + 1;
        return path.substring(0, path.startsWith("$", end) ? end + 1 : end);
    }

    private static String nameOf(String path) {
        return path.substring(scopeOf(path).length());
    }
}
