package dev.casty.postgres.readmodel;

import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.Projector;

/**
 * The statements that record which event classes a projection has had a handler for since its last rebuild.
 *
 * <p>Each class has a row {@code (handled) PROJECTION EVENT} in the retention table. Earlier releases ignore these rows, whereas
 * an unknown element among a position's emitters would stop them.
 */
final class HandledEvents {
    /** The array of the classes for the row {@code p} of the projection table. */
    static final String OF_POSITION = """
        ARRAY (SELECT substr(emitter_type, length(prefix) + 1) FROM {retention}, concat('(handled) ', p.name, ' ') prefix
            WHERE starts_with(emitter_type, prefix))
        """;

    /** Takes the projection's name and the result of {@link #of}. */
    static final String ADD =
            "INSERT INTO {retention} (emitter_type) SELECT '(handled) ' || ? || ' ' || unnest(?::text[])"
                    + " ORDER BY 1 ON CONFLICT DO NOTHING";

    /** Takes the projection's name. */
    static final String CLEAR = "DELETE FROM {retention} WHERE starts_with(emitter_type, '(handled) ' || ? || ' ')";

    private HandledEvents() {}

    static String[] of(Projector projection) {
        return ProjectionChecks.handledEvents(projection).toArray(String[]::new);
    }
}
