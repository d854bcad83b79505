package dev.casty.postgres.journal.batch;

import dev.casty.journal.QueryableState;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of queryable states without JSON, once for each actor class. Not thread-safe. */
public final class NullStateLog {
    private static final Logger LOG = LoggerFactory.getLogger(NullStateLog.class);

    private final Set<String> reportedTypes = new HashSet<>();

    /** Checks a run before its first write, because a state that the database refuses loses its JSON too. */
    public void check(EntryRun run) {
        check(run.key(), run.queryableState());
    }

    public void check(String key, @Nullable QueryableState state) {
        if (state != null && state.json() == null && reportedTypes.add(state.type())) {
            LOG.warn(
                    "The @Queryable state of {} exceeds {} characters or can't be converted to JSON, so its state"
                        + " column is null and SQL queries miss its values. The actor is not affected. Further actors"
                        + " of the class {} will not be logged. Annotate only the fields that you query",
                    key,
                    QueryableState.MAX_CHARS,
                    state.type());
        }
    }
}
