package dev.casty.postgres.readmodel;

import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.Projector;

/**
 * The statements that record how a projection has handled events since its last rebuild.
 *
 * <p>The retention table has a row {@code (handled) PROJECTION EVENT} for each event class with a handler, and a row
 * {@code (ignored) PROJECTION EVENT.COMPONENT} for each component that a release lacked when it applied an event. Earlier
 * releases ignore these rows, whereas an unknown element among a position's emitters would stop them.
 */
final class HandledEvents {
    /** The array of the classes for the row {@code p} of the projection table. */
    static final String OF_POSITION = array("handled", "p");

    /** The array of the ignored components for a row {@code n} that has a projection's name. */
    static final String IGNORED = array("ignored", "n");

    /** Takes the projection's name and the result of {@link #of}. */
    static final String ADD = insert("handled");

    /** Takes the projection's name and an array of components. */
    static final String ADD_IGNORED = insert("ignored");

    /** Takes the projection's name. */
    static final String CLEAR = "DELETE FROM {retention} WHERE split_part(emitter_type, ' ', 1) IN ('(handled)',"
            + " '(ignored)') AND split_part(emitter_type, ' ', 2) = ?";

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
        return ProjectionChecks.handledEvents(projection).toArray(String[]::new);
    }
}
