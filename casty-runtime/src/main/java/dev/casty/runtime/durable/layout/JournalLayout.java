package dev.casty.runtime.durable.layout;

import dev.casty.journal.JournalException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.OpenJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a process finds out about a shared journal when it opens it: where states are stored, and where new ones go.
 *
 * @param own the layout of this process's mode
 * @param home the layout of new states. It is that of the first states in the journal
 * @param isMixed whether a state may also be in the layout that is not {@code home}
 * @param adopts whether states of the other mode may be used. If not, their actors refuse to start
 * @param isRecorded whether the journal has the {@link #marker}, or needs none
 * @param singletons the names of a cluster's singletons, which a single process runs as ordinary actors
 */
public record JournalLayout(
        Layout own, Layout home, boolean isMixed, boolean adopts, boolean isRecorded, Set<String> singletons) {
    private static final String MARKERS = "register:/layout/";
    private static final int KEYS_PER_PAGE = 1024;

    /**
     * Examines a journal. Blocks.
     *
     * @return null if the other mode has never used the journal, so that nothing has to be adapted
     * @throws JournalException if the journal can't be read
     */
    public static @Nullable JournalLayout of(OpenJournal journal, Layout own, boolean adopts) {
        // In this order: whoever deletes the last state of the other layout has written the marker before.
        boolean hasForeign = hasStates(journal, own.other());
        var markers = adopts ? keys(journal, MARKERS, Integer.MAX_VALUE) : List.<String>of();
        if (!hasForeign && markers.isEmpty()) {
            return null;
        } else if (!adopts) {
            return new JournalLayout(own, own, true, false, true, singletons(journal, own));
        }
        boolean hasOwn = hasStates(journal, own);
        var home = markers.isEmpty()
                ? hasOwn ? own : own.other()
                : markers.contains(marker(Layout.STANDALONE)) ? Layout.STANDALONE : Layout.CLUSTER;
        // A node doesn't rely on the absence of its own layout, because it isn't the journal's only writer.
        boolean isMixed = home == own ? hasForeign : hasOwn || own == Layout.CLUSTER;
        return new JournalLayout(own, home, isMixed, true, !markers.isEmpty(), singletons(journal, own));
    }

    private static boolean hasStates(OpenJournal journal, Layout layout) {
        return !keys(journal, layout.key(""), 1).isEmpty();
    }

    private static Set<String> singletons(OpenJournal journal, Layout own) {
        var prefix = Layout.CLUSTER.key(Layout.SINGLETON);
        return own == Layout.CLUSTER
                ? Set.of()
                : keys(journal, prefix, Integer.MAX_VALUE).stream()
                        .map(key -> Layout.rootOf(key.substring(prefix.length())))
                        .collect(Collectors.toUnmodifiableSet());
    }

    private static List<String> keys(OpenJournal journal, String prefix, int wanted) {
        var keys = new ArrayList<String>();
        try {
            for (var cursor = ""; ; ) {
                KeyPage page = journal.listKeys(prefix, cursor, Math.min(wanted, KEYS_PER_PAGE))
                        .join();
                keys.addAll(page.keys());
                if (page.isLast() || keys.size() >= wanted) {
                    return keys;
                }
                cursor = page.next();
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known ? known : e;
        }
    }

    private static String marker(Layout layout) {
        return MARKERS + (layout == Layout.CLUSTER ? "cluster" : "standalone");
    }

    /** Returns the key whose presence records the home layout, also for a time when the journal has no states. */
    String marker() {
        return marker(home);
    }

    /** Returns the layout in which a new state of this actor is stored. A singleton has a key only in a cluster's. */
    Layout homeOf(String path) {
        return adopts && isSingleton(path) ? Layout.CLUSTER : home;
    }

    boolean isSingleton(String path) {
        var name = own.nameOf(path);
        return own == Layout.CLUSTER
                ? name.startsWith(Layout.SINGLETON)
                : !singletons.isEmpty() && singletons.contains(Layout.rootOf(name));
    }

    /** Returns the key of an actor in a layout. */
    String keyOf(String path, Layout layout) {
        if (layout == own) {
            return path;
        }
        var name = own.nameOf(path);
        if (isSingleton(path)) {
            name = layout == Layout.CLUSTER ? Layout.SINGLETON + name : withoutSingletonPrefix(name);
        }
        return layout.key(name);
    }

    /** Returns the key that a cluster would use if a singleton were an ordinary actor. */
    String ordinaryKeyOf(String path) {
        return Layout.CLUSTER.key(withoutSingletonPrefix(own.nameOf(path)));
    }

    /** Returns the path of the actor that is stored under a key. Any other key is returned unchanged. */
    String pathOf(String key) {
        return adopts && own.other().has(key)
                ? own.key(withoutSingletonPrefix(own.other().nameOf(key)))
                : key;
    }

    /** Returns the prefixes of the keys of all actors whose paths have a prefix. */
    List<String> keyPrefixesOf(String prefix) {
        if (!adopts || !own.has(prefix) || own.nameOf(prefix).startsWith(Layout.SINGLETON)) {
            return List.of(prefix);
        }
        var name = own.nameOf(prefix);
        var foreign = own.other().key(name);
        return singletons.isEmpty() || name.isEmpty()
                ? List.of(prefix, foreign)
                : List.of(prefix, foreign, Layout.CLUSTER.key(Layout.SINGLETON + name));
    }

    private static String withoutSingletonPrefix(String name) {
        return name.startsWith(Layout.SINGLETON) ? name.substring(Layout.SINGLETON.length()) : name;
    }
}
