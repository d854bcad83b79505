package dev.casty.cluster.link;

import org.jspecify.annotations.Nullable;

/** The services that a node offers through {@link PeerRequests}. */
public enum RequestKind {
    INSPECTION(1),
    KEYS(2),
    ADMIN(3),
    OTHER_SCOPE(4),
    TRANSACTION(5),
    SPAWNING(6),
    BACKUP(7),
    SCOPES(8),
    STOP_NOTICE(9),
    CREATION(10);

    final int code;

    RequestKind(int code) {
        this.code = code;
    }

    /** Returns null for an unknown code. */
    static @Nullable RequestKind of(int code) {
        for (var each : values()) {
            if (each.code == code) {
                return each;
            }
        }
        return null;
    }
}
