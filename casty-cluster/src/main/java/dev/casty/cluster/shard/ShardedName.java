package dev.casty.cluster.shard;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.wire.MalformedException;
import java.util.ArrayList;
import java.util.stream.Stream;

/**
 * The identity of a sharded actor: its name together with its consistency level and number of replicas.
 *
 * @param consistency determines how many replicas must acknowledge a write
 * @param replicas the number of replicas, or 1 in a shared journal
 * @param name the actor's name; for a child, preceded by the names of its ancestors, separated by slashes
 */
public record ShardedName(Consistency consistency, int replicas, String name) {
    /** The maximum length of a key in UTF-8. */
    public static final int MAX_KEY_BYTES = 2048;

    private static final String SEPARATOR = ":/";
    /** The prefix of singleton names, which users' names can't have. */
    private static final String SINGLETON = "$";

    /** The prefix of keys in a shared journal. */
    private static final String SHARED = "shared:/";

    /** Returns the name of an actor in a shared journal. */
    public static ShardedName ofShared(String name) {
        return new ShardedName(Consistency.QUORUM, Shard.SHARED, name);
    }

    /** Returns the name of a singleton in a shared journal. */
    public static ShardedName ofSharedSingleton(String name) {
        return ofShared(SINGLETON + name);
    }

    public static ShardedName ofSingleton(Consistency consistency, int replicas, String name) {
        return new ShardedName(consistency, replicas, SINGLETON + name);
    }

    /** Parses a {@link #key}. */
    public static ShardedName parse(String key) {
        if (key.startsWith(SHARED)) {
            return ofShared(key.substring(SHARED.length()));
        }
        int dash = key.indexOf('-');
        int colon = key.indexOf(SEPARATOR);
        if (dash > 0 && colon == dash + 2) {
            int replicas = key.charAt(dash + 1) - '0';
            for (var each : Consistency.values()) {
                if (prefixOf(each).length() == dash && key.startsWith(prefixOf(each)) && isCount(replicas)) {
                    return new ShardedName(each, replicas, key.substring(colon + SEPARATOR.length()));
                }
            }
        }
        throw new MalformedException(
                "expected the key of a replicated actor, such as quorum-3:/cart, but found '" + key + "'");
    }

    /** Returns whether a string has the form of a {@link #key}. */
    public static boolean isKey(String text) {
        if (text.startsWith(SHARED)) {
            return true;
        }
        int colon = text.indexOf(SEPARATOR);
        return colon > 2 && text.charAt(colon - 2) == '-' && isCount(text.charAt(colon - 1) - '0');
    }

    private static boolean isCount(int replicas) {
        return replicas >= Shard.MIN_REPLICAS && replicas <= Shard.MAX_REPLICAS;
    }

    private static String prefixOf(Consistency consistency) {
        return switch (consistency) {
            case ONE -> "one";
            case QUORUM -> "quorum";
            case ALL -> "all";
        };
    }

    /** Returns whether the actor's state is in a shared journal. */
    public boolean isShared() {
        return replicas == Shard.SHARED;
    }

    /** Returns the actor's storage key and path, such as {@code quorum-3:/cart} or {@code shared:/cart}. */
    public String key() {
        return isShared() ? SHARED + name : prefixOf(consistency) + "-" + replicas + SEPARATOR + name;
    }

    /** Returns the number of replicas and the consistency level as a program states them. */
    public String scopeText() {
        return "replicas(" + replicas + ").consistency(" + consistency + ")";
    }

    /** Returns the advice for a node that can't reach the keyed states of this scope. */
    public String keyedScopeAdvice() {
        return "Set keyedScope to " + scopeText() + " on all nodes; it must not change once there are states";
    }

    /** Returns the actor's shard. A child is in the shard of its top-level ancestor. */
    public Shard shard() {
        return isSingleton()
                ? Shard.ofSingleton(consistency, replicas, root())
                : Shard.of(consistency, replicas, root());
    }

    /** Returns whether the actor or its top-level ancestor is a singleton. */
    public boolean isSingleton() {
        return name.startsWith(SINGLETON);
    }

    /** Returns the name without the singleton prefix. */
    public String userName() {
        return isSingleton() ? name.substring(SINGLETON.length()) : name;
    }

    /** Returns the identities that a user's name has in all replicated scopes. */
    public static Stream<ShardedName> allOf(String userName) {
        var all = new ArrayList<ShardedName>();
        for (var consistency : Consistency.values()) {
            for (int replicas = Shard.MIN_REPLICAS; replicas <= Shard.MAX_REPLICAS; replicas++) {
                all.add(new ShardedName(consistency, replicas, userName));
                all.add(ofSingleton(consistency, replicas, userName));
            }
        }
        return all.stream();
    }

    /** Returns whether the actor is a child, which only its parent can start. */
    public boolean isChild() {
        return name.indexOf('/') >= 0;
    }

    /** Returns the key of the top-level ancestor, or the actor's own key if it has no parent. */
    public String root() {
        int slash = name.indexOf('/');
        return slash < 0 ? key() : new ShardedName(consistency, replicas, name.substring(0, slash)).key();
    }

    /** Returns the {@link #root} of a key without parsing it. */
    public static String rootOf(String key) {
        int slash = key.indexOf('/', key.indexOf('/') + 1);
        return slash < 0 ? key : key.substring(0, slash);
    }
}
