package dev.casty.postgres;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.QueryableStates;
import dev.casty.journal.SharedJournal;
import dev.casty.postgres.budget.ConnectionBudget;
import dev.casty.postgres.budget.ConnectionShares;
import dev.casty.postgres.catalog.CatalogScript;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.LocalRoute;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.ReadModelTables;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.OpenOptions;
import dev.casty.postgres.journal.PostgresLog;
import dev.casty.postgres.journal.SharedLog;
import dev.casty.postgres.journal.StateRefresh;
import dev.casty.postgres.migration.Scripts;
import dev.casty.postgres.migration.TableUpgrade;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.storage.tenure.Tenure;
import java.net.InetAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal in PostgreSQL 13 or newer, for one process or for the nodes of one cluster. It creates or upgrades its
 * tables when it is opened. Instances are immutable, so each setting returns a new journal.
 *
 * <p>An open journal keeps two connections, or three in a cluster, and opens {@linkplain #readers more} while many
 * actors are being activated, and for queries, projections and backfills. {@link #maxConnections} bounds their sum.
 *
 * <p>While the database is unavailable, actors wait. After the {@link #timeout}, their changes fail with a
 * {@link dev.casty.journal.JournalUnavailableException}, and a full disk fails them with a
 * {@link dev.casty.journal.JournalFullException}. The journal recovers automatically in both cases.
 *
 * <p>Every connection is checked, at startup and after a reconnect: it must lead to a primary and to the database on
 * which the journal was opened, and its user must have the privileges that the program needs.
 *
 * <p>If the database loses commits, as in a failover to a lagging standby, a cluster recovers all actors from what is
 * left. The journal of a single process stops instead, and the process must be restarted.
 *
 * @since 0.1.0
 */
public final class PostgresJournal implements SharedJournal {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresJournal.class);
    private static final Pattern TABLE_PARAMETER = Pattern.compile("[?&](schema|prefix)=");
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(10);
    private static final int DEFAULT_READERS = 4;
    private static final int MAX_READERS = 64;
    private static final int MAX_CONNECTIONS = 10_000;

    private final Database database;
    private final Duration lease;
    private final boolean migrates;
    private final int readers;
    private final boolean handsOver;
    private final int maxConnections;

    /** Null until the journal is opened. */
    private volatile @Nullable Opened lastOpened;

    /** Null unless the journal was last opened for a handover. */
    private volatile @Nullable Tenure tenure;

    /** The parts of an open journal that an outbox needs. */
    private record Opened(Function<Purpose, Connector> connectors, ConnectionBudget budget) {}

    private PostgresJournal(
            Database database, Duration lease, boolean migrates, int readers, boolean handsOver, int maxConnections) {
        this.maxConnections = maxConnections;
        this.handsOver = handsOver;
        this.database = database;
        this.lease = lease;
        this.migrates = migrates;
        this.readers = readers;
    }

    /**
     * Returns a journal for a JDBC URL such as {@code jdbc:postgresql://db.example.com/shop?user=casty&password=...}.
     * The URL may have several hosts and any parameter of the PostgreSQL driver.
     *
     * @throws IllegalArgumentException if the URL is invalid
     */
    public static PostgresJournal at(String url) {
        Objects.requireNonNull(url, "url");
        var journal = of(DataSources.of(url));
        if (TABLE_PARAMETER.matcher(url).find()) {
            // Honoring them would switch an existing installation to other tables.
            LOG.warn("The URL parameters schema and prefix apply only to casty-journal, and are ignored here. Use"
                    + " schema(...) and prefix(...) to choose the tables");
        }
        return journal;
    }

    /**
     * Returns a journal that gets its connections from a data source. It holds its permanent connections for as long as
     * it is open, and needs a free one to reconnect, so a pool that requests can exhaust delays the recovery from an
     * outage.
     */
    public static PostgresJournal of(DataSource source) {
        Objects.requireNonNull(source, "source");
        var database = new Database(source, Tables.configured("", "casty_"), DEFAULT_TIMEOUT);
        return new PostgresJournal(database, DEFAULT_LEASE, true, DEFAULT_READERS, false, ConnectionBudget.UNBOUNDED);
    }

    /**
     * Returns the driver properties that {@link #at} adds to a URL: TCP keepalive, login timeouts, the application name
     * and the choice of the primary. Set them on a data source that you create for {@link #of}.
     */
    public static Map<String, String> driverDefaults(String url) {
        return DataSources.defaultsFor(Objects.requireNonNull(url, "url"));
    }

    /** Sets the schema of the tables. The default is the first schema of the search path, usually {@code public}. */
    public PostgresJournal schema(String name) {
        Objects.requireNonNull(name, "name");
        return with(Tables.configured(name, database.tables().prefix()), database.timeout());
    }

    /** Sets the prefix of the table names, {@code casty_} by default. Each system or cluster needs its own tables. */
    public PostgresJournal prefix(String beginning) {
        Objects.requireNonNull(beginning, "beginning");
        return with(Tables.configured(database.tables().schema(), beginning), database.timeout());
    }

    /**
     * Sets the deadline of each round trip, which is also how long changes wait for an unavailable database; 10 s by
     * default. If it is shorter than a slow commit, changes fail that would have succeeded. If it is longer than
     * necessary, a dead connection is replaced later.
     */
    public PostgresJournal timeout(Duration timeout) {
        return with(database.tables(), requireInRange(timeout, "timeout"));
    }

    /**
     * Sets how long a process that has stopped sending heartbeats keeps the journal; 10 s by default. Once another
     * process has taken over, the first can no longer write. After a crash the next process waits only a second,
     * because the connection is gone, except behind a pooler.
     */
    public PostgresJournal lease(Duration lease) {
        return new PostgresJournal(
                database, requireInRange(lease, "lease"), migrates, readers, handsOver, maxConnections);
    }

    /**
     * Sets whether the journal creates and upgrades its tables, which it does by default. Otherwise it fails to open if
     * they are missing or too old, and you apply {@link #script()} or the files in {@code db/casty-tables} yourself.
     */
    public PostgresJournal migrate(boolean automatically) {
        return new PostgresJournal(database, lease, automatically, readers, handsOver, maxConnections);
    }

    /**
     * Sets the maximum number of read connections, from 1 to 64; 4 by default. One is permanent, and the others are
     * open only while reads would have to wait. More readers activate actors faster if the tables exceed the server's
     * memory.
     */
    public PostgresJournal readers(int max) {
        if (max < 1 || max > MAX_READERS) {
            throw new IllegalArgumentException("readers must be from 1 to " + MAX_READERS + ", but was " + max);
        }
        return new PostgresJournal(database, lease, migrates, max, handsOver, maxConnections);
    }

    /**
     * Sets the maximum number of connections of each system or node that opens this journal, including its
     * {@link PostgresOutbox}. By default, only {@link #readers} and the partitions of the projections limit them.
     *
     * <p>Commits, the loading of states and a cluster's leases keep a connection each, so they never wait for other work.
     * The other connections are divided among queries, projections, further readers and background work such as
     * backfills. Work that gets no connection within the {@link #timeout} fails as it does during an outage.
     *
     * <p>The minimum is 3, plus one for each of these: the process is a cluster node; the program has a view or an event
     * log; it has an event log; it has an outbox. With less, opening the journal or the outbox throws an
     * {@link IllegalArgumentException} that names the minimum.
     *
     * <p>The bound doesn't include {@link #refreshStates}, table upgrades, or projections that use the application's
     * transactions. A broken connection may briefly exist beside its replacement.
     *
     * @throws IllegalArgumentException unless it is from 3 to 10,000
     */
    public PostgresJournal maxConnections(int max) {
        if (max < ConnectionShares.LOWEST_MINIMUM || max > MAX_CONNECTIONS) {
            throw new IllegalArgumentException("maxConnections must be from " + ConnectionShares.LOWEST_MINIMUM + " to "
                    + MAX_CONNECTIONS + ", but was " + max
                    + ". Cluster nodes, views, an event log and an outbox need more than "
                    + ConnectionShares.LOWEST_MINIMUM);
        }
        return new PostgresJournal(database, lease, migrates, readers, handsOver, max);
    }

    /**
     * Sets whether a new instance of the application may start while the old one is still running, which allows
     * deployments without downtime and without a network between the instances. Both need this setting. By default, the
     * second process is refused. It has no effect in a cluster.
     *
     * <p>While they overlap, the instances take turns at the journal, and messages to durable actors wait for their
     * instance's turn. The newest instance does the background work, such as stored deliveries. An actor that the other
     * instance has changed restarts from the stored state. Actors that are not durable, and limits, exist once in each
     * instance. An instance that can't reach the database stops answering from memory after a second, even if it runs
     * alone.
     */
    public PostgresJournal handover(boolean isAllowed) {
        return new PostgresJournal(database, lease, migrates, readers, isAllowed, maxConnections);
    }

    private static Duration requireInRange(Duration value, String name) {
        Objects.requireNonNull(value, name);
        if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(name + " must be from 1 ms to one day, but was " + value);
        }
        return value;
    }

    private PostgresJournal with(Tables tables, Duration timeout) {
        return new PostgresJournal(
                new Database(database.source(), tables, timeout), lease, migrates, readers, handsOver, maxConnections);
    }

    /**
     * Returns the DDL for the configured schema and prefix, including {@code CREATE SCHEMA}. If you may not create
     * schemas, use {@code script(0)}. The journal's user needs {@code USAGE} on the schema and all privileges on the
     * tables.
     */
    public String script() {
        return new Scripts(database.tables()).all();
    }

    /**
     * Returns the idempotent DDL that creates the tables, or {@linkplain #upgradeScript upgrades} existing ones and adds
     * {@code casty_state}.
     *
     * @param version 0 if there are no tables, 1 if {@code casty_version} doesn't list version 2, and otherwise its
     *     highest version
     * @throws IllegalArgumentException if there is no such version
     */
    public String script(int version) {
        return new Scripts(database.tables()).from(version);
    }

    /**
     * Upgrades tables of version 1, 2 or 3 to version 4, as opening the journal does unless {@link #migrate} is off.
     * That setting has no effect on this method. <b>The upgrade can't be undone.</b>
     *
     * <p>No data is rewritten, and processes that support version 4 keep running. Any other process that has been silent
     * for the {@link #lease} counts as stopped, and can neither read nor write if it resumes. The user must own the
     * tables, and be allowed to create one in their schema. The new table gets the grants of {@code casty_entry}.
     *
     * <p>Blocks for up to a lease, plus 20 s if another session, such as a backup, holds a lock on the tables.
     *
     * @return false if the tables have version 4 already, or don't exist
     * @throws JournalException if a process that lacks version 4 is running, or the tables can't be changed. A retry is
     *     safe
     */
    public boolean upgradeTables() {
        return TableUpgrade.run(database, lease);
    }

    /**
     * Ensures that existing tables have at least this version. Like {@link #upgradeTables}, it leads to version 4.
     *
     * @param version 3 or 4
     * @throws IllegalArgumentException if it is neither
     */
    public boolean upgradeTablesTo(int version) {
        requireUpgradeTarget(version);
        return upgradeTables();
    }

    /**
     * Returns the DDL of {@link #upgradeTables}, for a migration tool or an administrator. It is one atomic and
     * idempotent statement. It fails without effect if a process that lacks version 4 has used the tables within the last
     * minute and has not shut down, or if a backup or a long query holds a lock on them.
     */
    public String upgradeScript() {
        return new Scripts(database.tables()).upgrade();
    }

    /**
     * Returns {@link #upgradeScript}, which leads to version 4.
     *
     * @param version 3 or 4
     * @throws IllegalArgumentException if it is neither
     */
    public String upgradeScriptTo(int version) {
        requireUpgradeTarget(version);
        return upgradeScript();
    }

    private static void requireUpgradeTarget(int version) {
        if (version != 3 && version != 4) {
            throw new IllegalArgumentException("the table version must be 3 or 4, but was " + version);
        }
    }

    /**
     * Rewrites {@code casty_state} for the {@link dev.casty.annotation.Queryable} classes of this program, including
     * actors that never change. A running system does this by itself after a deployment if it can use the table
     * {@code casty_view}, so call it if that table is unavailable, or after rows were lost or refused. Systems may run
     * meanwhile. Blocks; a million actors take a few minutes.
     *
     * @return the number of rows that were missing, outdated or obsolete
     * @throws dev.casty.journal.JournalException if the database can't be read or written. A retry is safe
     */
    public long refreshStates() {
        return StateRefresh.run(database, migrates, lease);
    }

    /**
     * Returns the idempotent DDL for this program's {@linkplain dev.casty.annotation.View views} and its event log,
     * which is empty if it has neither. The journal applies it when it opens, unless {@link #migrate} is off. In that
     * case run it after {@link #script()}, and again before you deploy a changed view.
     *
     * <p>The script is one atomic statement, and locks only what it has to change. If a report or a backup has that
     * lock, it fails after 250 ms and can be repeated. It keeps the grants on the SQL views and the objects that depend
     * on them. It doesn't build an index on a table of more than 64 MiB, which would block writers, or on one that another
     * session is indexing concurrently. Instead, it raises a warning with the statements that build the index.
     */
    public String readModelScript() {
        var tables = database.tables();
        return CatalogScript.readModels(
                new ReadModelTables(TypeIndex.load().all().values(), tables), tables);
    }

    Database database() {
        return database;
    }

    boolean migrates() {
        return migrates;
    }

    /**
     * Returns a connector that accepts only the database on which this journal was last opened.
     *
     * @throws IllegalArgumentException if it was never opened
     */
    Connector connector(Purpose purpose) {
        return opened().connectors().apply(purpose);
    }

    /** Returns the quotas of the journal that was last opened, and throws like {@link #connector}. */
    ConnectionBudget budget() {
        return opened().budget();
    }

    private Opened opened() {
        var opened = lastOpened;
        if (opened == null) {
            throw new IllegalArgumentException("journal must be the instance with which the system was started, but "
                    + this + " was never opened");
        }
        return opened;
    }

    /** Whether a newer instance is in charge of the background work that belongs to no class of the application. */
    boolean isSuperseded() {
        var turns = tenure;
        return turns != null && turns.isSuperseded("");
    }

    private OpenOptions options() {
        boolean needsStates = new QueryableStates().areWanted();
        return new OpenOptions(lease, needsStates, migrates, readers, false, handsOver, maxConnections);
    }

    @Override
    public OpenJournal open() {
        var log = PostgresLog.open(database, options());
        tenure = log.tenure();
        lastOpened = new Opened(log::connector, log.budget());
        return log;
    }

    @Override
    public Optional<InetAddress> localAddress() {
        try {
            return LocalRoute.to(database);
        } catch (SQLException e) {
            throw new JournalException(this + " can't be reached: " + SqlErrorKind.describe(e), e);
        }
    }

    @Override
    public boolean supportsBothModes() {
        return true;
    }

    @Override
    public OpenSharedJournal openShared() {
        var log = SharedLog.open(database, options());
        lastOpened = new Opened(log::connector, log.budget());
        return log;
    }

    @Override
    public String toString() {
        return "PostgresJournal(" + database.describe() + ")";
    }
}
