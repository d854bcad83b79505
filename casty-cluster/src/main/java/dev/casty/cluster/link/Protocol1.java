package dev.casty.cluster.link;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The encodings that are used only with peers of protocol 1, which are the releases up to 5c442b65.
 *
 * <p>Such a peer announces no {@link Capabilities}. They are inferred from its {@link ItemKind#STORE} item, which has
 * flags for some features, and lists others among the actor classes under names that no class can have.
 */
public final class Protocol1 {
    static final int VERSION = 1;

    private static final String KEYED = "@keyed";
    private static final String ADMIN = "@admin";

    /** Tells a peer of protocol 1 that this node answers queries for keys and admin requests. */
    static final List<String> PSEUDO_CLASSES = List.of(KEYED, ADMIN);

    private Protocol1() {}

    /** Infers a peer's capabilities from the flags and the actor classes that it has announced. */
    public static Capabilities capabilities(boolean hasScopeFlag, boolean hasInspectionFlag, Set<String> classes) {
        var features = EnumSet.noneOf(Capability.class);
        if (hasScopeFlag) {
            features.add(Capability.SCOPE_QUERIES);
        }
        if (hasInspectionFlag) {
            features.add(Capability.INSPECTION);
        }
        // Both came with one release, which lists keys even if its program has no keyed class and omits KEYED.
        if (classes.contains(ADMIN)) {
            features.add(Capability.ADMIN);
            features.add(Capability.KEY_QUERIES);
        }
        return new Capabilities(VERSION, features);
    }
}
