package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * An actor's state in a form that a database can query. See {@link dev.casty.annotation.Queryable}.
 *
 * @param type the stable name of the actor's class
 * @param behavior the stable name of the actor's current behavior, or null in the base behavior
 * @param json the state as a JSON object, which contains neither U+0000 nor unpaired surrogates; null if it would
 *     exceed {@value #MAX_CHARS} characters or the state can't be converted to JSON
 * @since 0.1.0
 */
public record QueryableState(
        String type, @Nullable String behavior, @Nullable String json) {
    /** The maximum length of the JSON document, in characters. */
    public static final int MAX_CHARS = 1 << 20;

    /**
     * Accompanies an entry that deletes the actor's fields but keeps a tombstone. The journal removes the queryable
     * state, as it does for an {@link Entry.Kind#DELETION}.
     */
    public static final QueryableState DELETED = new QueryableState("", null, null);
}
