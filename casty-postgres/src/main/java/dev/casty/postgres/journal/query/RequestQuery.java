package dev.casty.postgres.journal.query;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.request.RequestColumns;
import dev.casty.postgres.journal.request.RequestKey;
import dev.casty.postgres.journal.request.RequestLookup;
import dev.casty.runtime.storage.request.RequestRow;
import java.sql.SQLException;
import java.util.Optional;

/** A queued lookup of one {@code once} request. */
public final class RequestQuery extends ActorQuery<Optional<RequestRow>> {
    private final String id;
    private final RequestKey requestKey;

    public RequestQuery(String actor, String id, Context context) {
        super(actor, context);
        this.id = id;
        requestKey = RequestKey.of(actor, id);
    }

    RequestKey requestKey() {
        return requestKey;
    }

    @Override
    public Optional<RequestRow> execute(DatabaseConnection connection) throws SQLException {
        return withPath(RequestLookup.one(connection, requestKey));
    }

    /** Completes this query if a lookup of its key has the answer, and returns whether it has. */
    boolean completeFrom(RequestLookup lookup) {
        boolean isAnswered = lookup.isAnswered(requestKey);
        if (isAnswered) {
            complete(withPath(lookup.row(requestKey)));
        }
        return isAnswered;
    }

    private Optional<RequestRow> withPath(Optional<RequestRow> found) {
        return found.map(row -> RequestColumns.withActor(row, key()));
    }

    /** The key of the run isn't compared, because a state may be stored in another layout than its requests. */
    @Override
    public boolean dependsOn(EntryRun run) {
        return run.requests().stream()
                .anyMatch(each -> each.id().equals(id) && each.actor().equals(key()));
    }
}
