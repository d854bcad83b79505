package dev.casty.postgres.readmodel;

import dev.casty.spi.Projector;

/**
 * The statements that record how a projection has handled events since its last rebuild.
 *
 * <p>They are rows {@code (KIND) PROJECTION VALUE} in the retention table. The kinds are:
 *
 * <ul>
 *   <li>{@code handled}: an event class for which any release has had a handler
 *   <li>{@code passed}: an event class with an event that a release has passed without a handler
 *   <li>{@code ignored}: a component that a release lacked when it applied an event
 *   <li>{@code removed}: an emitter of a projection that had made progress when it was removed
 * </ul>
 */
final class HandledEvents {
    /** The arrays of the handled classes, the passed ones and the ignored components, for the row {@code p} of the projection table. */
    static final String OF_POSITION =
            array("handled", "p") + ", " + array("passed", "p") + ", " + array("ignored", "p");

    /** The array of the classes that are both handled and passed, for a row {@code n} that has a projection's name. */
    static final String MISSED = "ARRAY (SELECT unnest(" + array("handled", "n") + ") INTERSECT SELECT unnest("
            + array("passed", "n") + ") ORDER BY 1)";

    /** The array of the ignored components for a row {@code n} that has a projection's name. */
    static final String IGNORED = array("ignored", "n");

    /** Takes the projection's name and the result of {@link #of}. */
    static final String ADD = insert("handled");

    /** Takes the projection's name and an array of components. */
    static final String ADD_IGNORED = insert("ignored");

    /** Takes the projection's name and an array of event classes. */
    static final String ADD_PASSED = insert("passed");

    /** Takes the projection's name and an array of emitter classes. */
    static final String ADD_REMOVED = insert("removed");

    /** Takes the projection's name. */
    static final String CLEAR = "DELETE FROM {retention} WHERE split_part(emitter_type, ' ', 1) IN ('(handled)',"
            + " '(passed)', '(ignored)', '(removed)') AND split_part(emitter_type, ' ', 2) = ?";

    private HandledEvents() {}

    private static String array(String kind, String row) {
        return """
            ARRAY (SELECT substr(emitter_type, length(prefix) + 1) FROM {retention}, concat('(%s) ', %s.name, ' ') prefix
                WHERE starts_with(emitter_type, prefix) ORDER BY 1)
            """.formatted(kind, row);
    }

    private static String insert(String kind) {
        return "INSERT INTO {retention} (emitter_type) SELECT '(" + kind + ") ' || ? || ' ' || unnest(?::text[])"
                + " ORDER BY 1 ON CONFLICT DO NOTHING";
    }

    static String[] of(Projector projection) {
        return projection.handledEvents().toArray(String[]::new);
    }
}
