package dev.casty.journal;

import org.jspecify.annotations.Nullable;

/**
 * The state of an actor in a form that a database can search. See {@link dev.casty.annotation.Queryable}.
 *
 * @param type the stable name of the actor's class
 * @param behavior the stable name of the actor's topmost behaviour; null at the base
 * @param json the state as a JSON object, in which there is neither the character U+0000 nor half of a surrogate pair; null if
 *     the state is larger than {@value #MAX_CHARS} characters, or has no form in JSON
 */
public record QueryableState(
        String type, @Nullable String behavior, @Nullable String json) {
    /** A larger state would take several times its size in the memory of both sides, with each change. */
    public static final int MAX_CHARS = 1 << 20;

    /**
     * Comes with an entry that deletes the actor's fields but keeps a tombstone. The journal removes the queryable
     * state, as it does for a {@link Entry.Kind#DELETION}.
     */
    public static final QueryableState DELETED = new QueryableState("", null, null);
}
