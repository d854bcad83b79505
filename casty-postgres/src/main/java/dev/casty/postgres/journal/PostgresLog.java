package dev.casty.postgres.journal;

import dev.casty.Health;
import dev.casty.journal.Due;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Obstacle;
import dev.casty.journal.Stored;
import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.journal.batch.EntryRun;
import dev.casty.postgres.journal.lease.Handover;
import dev.casty.postgres.journal.lease.WriterLease;
import dev.casty.postgres.journal.lease.WriterSession;
import dev.casty.postgres.journal.query.DueQuery;
import dev.casty.postgres.journal.query.FenceQuery;
import dev.casty.postgres.journal.query.HeldWakeTimes;
import dev.casty.postgres.journal.query.Query;
import dev.casty.postgres.journal.query.RangeFilter;
import dev.casty.postgres.journal.query.ReaderPool;
import dev.casty.postgres.journal.query.RidingLoads;
import dev.casty.postgres.journal.query.StateQuery;
import dev.casty.postgres.journal.query.StoredKeys;
import dev.casty.postgres.readmodel.PostgresReadModels;
import dev.casty.postgres.readmodel.StateUpkeep;
import dev.casty.postgres.readmodel.ViewRegistry;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.runtime.storage.readmodel.WakeHolds;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An open journal with its writer, readers and maintenance. A {@link SharedLog} adds what a cluster node needs. */
public final class PostgresLog implements CommitJournal, ReadModels {

    /** With the default timeout, a load waits 20 ms for a commit. A longer timeout suggests a slower database. */
    private static final int RIDES_PER_TIMEOUT = 500;

    /** Each change rewrites the latest entries of its actor anyway, so a small state is compacted after a few changes. */
    private static final int SNAPSHOT_THRESHOLD_BYTES = 512;

    private final JournalMetrics metrics = new JournalMetrics();
    private final HeldWakeTimes heldWakeTimes = new HeldWakeTimes();
    private final JournalConnections connections;
    private final WriterLease lease;
    private final @Nullable Handover handover;
    private final Query.Context context;
    private final WriterHealth health;
    private final ReaderPool readers;
    private final Committer committer;
    private final GroupCommitWriter writer;
    private final Maintenance maintenance;
    private final RequestPurger purger;
    private final RequestStore requests;
    private final PostgresReadModels readModels;
    private final @Nullable StateUpkeep stateUpkeep;

    PostgresLog(JournalConnections connections, WriterSession first, DatabaseConnection reader, OpenOptions options) {
        this.connections = connections;
        lease = first.lease();
        context = connections.context();
        var timeout = context.timeout();
        health = new WriterHealth(reader.tables().describe(), timeout);
        readers = new ReaderPool(
                reader, () -> connections.connect(lease), connections.budget().readers(), timeout);
        var sessions = new Reconnecting<>(first, () -> connections.renew(lease));
        handover = connections.handover();
        if (handover != null) {
            handover.onInherited(heldWakeTimes::allTakenOver);
        }
        committer =
                new Committer(first, sessions, handover, health, timeout, connections.states(), connections.views());
        maintenance = new Maintenance(readers, metrics, context);
        purger = new RequestPurger(maintenance);
        writer = new GroupCommitWriter(
                committer,
                readers,
                metrics,
                health,
                heldWakeTimes,
                options.heartbeat(),
                new RidingLoads(readers, timeout.dividedBy(RIDES_PER_TIMEOUT), connections.isShared()),
                purger::written);
        requests = new PostgresRequests(writer, purger, context);
        readModels = connections.readModels(lease, maintenance::await);
        if (connections.mayHavePeers()) {
            connections.loggedClasses().poll(maintenance::await, connections.forUpkeep(lease), timeout);
        }
        stateUpkeep = options.isTool() || !connections.states().areWanted()
                ? null
                : new StateUpkeep(
                        new ViewRegistry(lease.holder(), connections.mayHavePeers(), options.lease()),
                        maintenance::await,
                        connections.forUpkeep(lease),
                        timeout,
                        options.migrates());
    }

    /** Opens the journal for this process alone. */
    public static PostgresLog open(Database database, OpenOptions options) {
        var connections = new JournalConnections(database, options, false);
        return connections.open(
                1, (session, others) -> new PostgresLog(connections, session, others.getFirst(), options));
    }

    /** Returns a connector that accepts only this journal's database. */
    public Connector connector(Purpose purpose) {
        return connections.derive(purpose, lease);
    }

    public ConnectionBudget budget() {
        return connections.budget();
    }

    @Override
    public void commit(Commit commit) {
        writer.commit(commit);
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        var problem = EntryRun.keyProblem(key);
        return problem == null
                ? read(new StateQuery(key, context)).result()
                : CompletableFuture.failedFuture(new JournalException(problem));
    }

    private <T> Query<T> read(Query<T> query) {
        writer.read(query);
        return query;
    }

    /** Bypasses the writer's queue, because entries with an older token don't have to be waited for. */
    CompletableFuture<Long> fence(int range, long token) {
        var query = new FenceQuery(range, token, context);
        readers.submit(query);
        return query.result().whenComplete((highest, failure) -> heldWakeTimes.takenOver(range));
    }

    Query<List<String>> keys(RangeFilter ranges) {
        return read(Query.of(context, connection -> StoredKeys.list(connection, ranges)));
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(keys(RangeFilter.ALL).await());
    }

    @Override
    public CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
        return read(Query.of(context, connection -> StoredKeys.page(connection, prefix, cursor, limit)))
                .result();
    }

    @Override
    public CompletableFuture<Long> countStates() {
        return read(Query.of(context, StoredKeys::count)).result();
    }

    @Override
    public int snapshotThresholdBytes() {
        return SNAPSHOT_THRESHOLD_BYTES;
    }

    @Override
    public String kind() {
        return "PostgreSQL";
    }

    @Override
    public @Nullable ViewStore viewStore() {
        return readModels.viewStore();
    }

    @Override
    public @Nullable LogStore logStore() {
        return readModels.logStore();
    }

    @Override
    public RequestStore requestStore() {
        return requests;
    }

    @Override
    public @Nullable Tenure tenure() {
        return handover == null ? null : handover.tenure();
    }

    @Override
    public List<Health.Reason> warnings() {
        return Stream.concat(
                        maintenance.warning().stream(),
                        Stream.ofNullable(handover).flatMap(each -> each.warning().stream()))
                .toList();
    }

    @Override
    public StoredCopies storedCopies() {
        return readModels.storedCopies();
    }

    @Override
    public boolean wakesActors() {
        return true;
    }

    @Override
    public WakeHolds wakeHolds() {
        return heldWakeTimes;
    }

    @Override
    public boolean keepsQueryableStates() {
        return true;
    }

    /** A single process also wakes the actors that a cluster has written. */
    @Override
    public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return due(RangeFilter.ALL, nowMillis, againMillis, max);
    }

    CompletableFuture<Due> due(RangeFilter ranges, long nowMillis, long againMillis, int max) {
        var query = new DueQuery(heldWakeTimes, ranges, nowMillis, againMillis, max, context);
        writer.enqueue(query);
        return query.result();
    }

    /** After a takeover or a loss of commits, no state in this process is valid. */
    @Override
    public @Nullable JournalException lost(String key) {
        return committer.terminalFailure();
    }

    @Override
    public Optional<Obstacle> obstacle() {
        return health.obstacle().or(readers::obstacle);
    }

    /** A round trip takes longer than waking a thread, so spinning wouldn't pay. */
    @Override
    public boolean help(BooleanSupplier done) {
        return false;
    }

    @Override
    public void onWrite(Consumer<JournalWrite> listener) {
        metrics.listener(listener);
    }

    @Override
    public List<Figure> figures() {
        return metrics.figures();
    }

    @Override
    public void close() {
        connections.close();
        if (stateUpkeep != null) {
            stateUpkeep.close();
        }
        readModels.close();
        purger.close();
        maintenance.close();
        writer.close();
        readers.close();
    }
}
