package dev.casty.postgres.journal;

import static dev.casty.postgres.database.Purpose.Privilege.DELETE;
import static dev.casty.postgres.database.Purpose.Privilege.INSERT;
import static dev.casty.postgres.database.Purpose.Privilege.SELECT;
import static dev.casty.postgres.database.Purpose.Privilege.UPDATE;

import dev.casty.postgres.database.Purpose;

/** The server and the privileges that each user of the journal's tables needs. */
final class Purposes {
    /** It locks the rows of the actors, which needs {@code UPDATE}. */
    static final Purpose STATE_REFRESH = Purpose.onPrimary()
            .requiring("actor", SELECT, UPDATE)
            .requiring("entry", SELECT)
            .requiring("state", SELECT, INSERT, UPDATE, DELETE);

    static final Purpose IMPORT = Purpose.onPrimary()
            .requiring("actor", SELECT, INSERT, DELETE)
            .requiring("entry", SELECT, INSERT)
            .requiring("request", SELECT, INSERT)
            .requiring("writer", SELECT, INSERT, UPDATE, DELETE);

    static final Purpose REQUEST_DELETION = Purpose.onPrimary()
            .requiring("request", SELECT, DELETE)
            .requiring("writer", SELECT, INSERT, UPDATE, DELETE);

    /** A snapshot is consistent on a standby too, where it costs the primary nothing. */
    static final Purpose SNAPSHOT = Purpose.onAnyServer()
            .requiring("actor", SELECT)
            .requiring("entry", SELECT)
            .requiring("request", SELECT);

    private Purposes() {}

    /** Returns the purpose of all connections of an open journal. */
    static Purpose journal(boolean needsStates, boolean isShared) {
        var purpose = Purpose.onPrimary()
                .requiring("actor", SELECT, INSERT, UPDATE)
                .wanting("actor", "the rows of deleted actors are never purged", DELETE)
                .requiring("entry", SELECT, INSERT, UPDATE, DELETE)
                .requiring("request", SELECT, INSERT, UPDATE, DELETE)
                .requiring("writer", SELECT, INSERT, UPDATE, DELETE);
        if (isShared) {
            purpose = purpose.requiring("fence", SELECT, INSERT, UPDATE);
        }
        // Another release of the program may have stored a queryable state, so a deletion always includes that table.
        return needsStates
                ? purpose.requiring("state", SELECT, INSERT, UPDATE, DELETE)
                : purpose.wanting("state", "actors can't delete their state", SELECT, INSERT, UPDATE, DELETE);
    }
}
