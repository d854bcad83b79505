package dev.casty.runtime.durable.layout;

import dev.casty.runtime.storage.StableHash;
import org.jspecify.annotations.Nullable;

/** The keys and the framing of the states in a shared journal. Each mode uses the keys of its own layout as paths. */
public enum Layout {
    /** Keys such as {@code /cart}, and entries as the actor writes them. */
    STANDALONE("/"),
    /** Keys such as {@code shared:/cart}, and entries that begin with their kind and, in a snapshot, the spec. */
    CLUSTER("shared:/");

    /** Precedes the name of a singleton in a cluster's key. */
    static final String SINGLETON = "$";

    private static final int RANGES = 256;
    private static final int FIRST_SINGLETON_RANGE = 1024;

    private final String prefix;

    Layout(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the layout of an actor's key, or null for any other key. */
    static @Nullable Layout of(String key) {
        return STANDALONE.has(key) ? STANDALONE : CLUSTER.has(key) ? CLUSTER : null;
    }

    /** See {@link dev.casty.journal.SharedJournal#rangeOf}. */
    public static int rangeOf(String key) {
        var layout = of(key);
        if (layout == null) {
            return -1;
        }
        var root = rootOf(layout.nameOf(key));
        int range = (int) Long.remainderUnsigned(StableHash.of(CLUSTER.key(root)), RANGES);
        return root.startsWith(SINGLETON) ? FIRST_SINGLETON_RANGE + range : range;
    }

    /** Returns the name of the top-level ancestor, given an actor's names separated by slashes. */
    static String rootOf(String name) {
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }

    Layout other() {
        return this == CLUSTER ? STANDALONE : CLUSTER;
    }

    boolean has(String key) {
        return key.startsWith(prefix);
    }

    String key(String name) {
        return prefix + name;
    }

    String nameOf(String key) {
        return key.substring(prefix.length());
    }
}
