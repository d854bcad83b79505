package dev.casty.postgres.journal;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.RequestTableWatch;
import dev.casty.postgres.database.TableFormat;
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

/** The {@code once} requests in tables of version 4. Their rows are inserted by the batches. Thread-safe. */
final class PostgresRequests implements RequestStore {
    private final RequestTableWatch table;
    private final GroupCommitWriter writer;
    private final RequestPurger purger;
    private final Query.Context context;

    PostgresRequests(RequestTableWatch table, GroupCommitWriter writer, RequestPurger purger, Query.Context context) {
        this.table = table;
        this.writer = writer;
        this.purger = purger;
        this.context = context;
    }

    @Override
    public boolean isEnabled() {
        return table.exists();
    }

    @Override
    public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
        var query = new RequestQuery(actor, id, context);
        writer.read(query);
        return query.result();
    }

    @Override
    public List<RequestRow> sample(String actor) {
        return await(Query.of(
                context,
                connection -> TableFormat.hasRequestTable(connection)
                        ? RequestPages.firstPage(connection, actor)
                        : List.of()));
    }

    /** Also erases the rows of all entries that were appended before this call. */
    @Override
    public void erase(String actor) {
        var rest = Optional.of(Range.of(actor));
        while (rest.isPresent()) {
            rest = await(new ErasePage(actor, rest.orElseThrow(), context));
        }
    }

    private <T> T await(Query<T> query) {
        writer.read(query);
        return query.await();
    }

    private static final class ErasePage extends Query<Optional<Range>> {
        private final String actor;
        private final Range range;

        ErasePage(String actor, Range range, Context context) {
            super(context);
            this.actor = actor;
            this.range = range;
        }

        @Override
        public Optional<Range> execute(DatabaseConnection connection) throws SQLException {
            return TableFormat.hasRequestTable(connection)
                    ? RequestPages.erase(connection, actor, range)
                    : Optional.empty();
        }

        @Override
        public boolean dependsOn(EntryRun run) {
            return run.requests().stream().anyMatch(each -> each.actor().equals(actor));
        }
    }

    @Override
    public void startExpiry(LongSupplier expiredUpToMillis) {
        purger.start(expiredUpToMillis);
    }
}
