package dev.casty.cluster.link;

import org.jspecify.annotations.Nullable;

/** The services that a node offers through {@link PeerRequests}. */
public enum RequestKind {
    INSPECTION(1, Capability.INSPECTION),
    KEYS(2, Capability.KEY_QUERIES),
    ADMIN(3, Capability.ADMIN),
    OTHER_SCOPE(4, Capability.SCOPE_QUERIES),
    TRANSACTION(5, Capability.TRANSACTIONS),
    SPAWNING(6, Capability.PENDING_SPAWNS),
    BACKUP(7, Capability.BACKUP),
    SCOPES(8, Capability.SCOPE_SUMMARIES),
    STOP_NOTICE(9, Capability.STOP_NOTICES),
    CREATION(10, Capability.ROLES);

    final int code;
    final Capability capability;

    RequestKind(int code, Capability capability) {
        this.code = code;
        this.capability = capability;
    }

    /** Returns null for the code of a later version. */
    static @Nullable RequestKind of(int code) {
        for (var each : values()) {
            if (each.code == code) {
                return each;
            }
        }
        return null;
    }
}
