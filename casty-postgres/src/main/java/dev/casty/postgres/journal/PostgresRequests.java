package dev.casty.postgres.journal;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.RequestQuery;
import dev.casty.postgres.journal.request.RequestPages;
import dev.casty.postgres.journal.request.RequestPages.Range;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** The {@code once} requests in their table. Their rows are inserted by the batches. Thread-safe. */
record PostgresRequests(GroupCommitWriter writer, RequestPurger purger, Query.Context context) implements RequestStore {

    @Override
    public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
        var query = new RequestQuery(actor, id, context);
        writer.read(query);
        return query.result();
    }

    @Override
    public List<RequestRow> sample(String actor) {
        return await(Query.of(context, connection -> RequestPages.firstPage(connection, actor)));
    }

    /** Also erases the rows of all entries that were appended before this call. */
    @Override
    public void erase(String actor) {
        var rest = Optional.of(Range.of(actor));
        while (rest.isPresent()) {
            rest = await(erasePage(actor, rest.orElseThrow()));
        }
    }

    private <T> T await(Query<T> query) {
        writer.read(query);
        return query.await();
    }

    /** Returns a query that erases the first page of the range, and whose result is the remaining range. */
    private Query<Optional<Range>> erasePage(String actor, Range range) {
        return new Query<>(context) {
            @Override
            public Optional<Range> execute(DatabaseConnection connection) throws SQLException {
                return RequestPages.erase(connection, actor, range);
            }

            @Override
            public boolean dependsOn(EntryRun run) {
                return run.requests().stream().anyMatch(each -> each.actor().equals(actor));
            }
        };
    }

    @Override
    public void startExpiry(LongSupplier expiredUpToMillis) {
        purger.start(expiredUpToMillis);
    }
}
