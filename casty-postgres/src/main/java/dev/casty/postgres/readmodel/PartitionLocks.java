package dev.casty.postgres.readmodel;

import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.Partitioning;
import dev.casty.runtime.storage.readmodel.ProjectionChecks;
import dev.casty.spi.Projector;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Locks the rows of a projection's partitions for one transaction.
 *
 * <p>Positions have a meaning only together with the partition key under which they were reached. Its name is therefore
 * stored among the emitters, where it stops the versions of Casty that have no keys. The key changes only while all
 * partitions are at the same position, because only then does every key agree on which events have been applied.
 */
record PartitionLocks(Projector projection) {
    /** Selects the partitions that have work. Takes the name and the two values of {@link #parameters}. */
    static final String OF_WORKER = "name = ? AND partition % ? = ? AND position < (SELECT max(id) FROM {event})";

    private static final String KEY_PREFIX = "(partitioned by ";
    private static final String SELECT = "SELECT partition, partitions, position, emitters, "
            + HandledEvents.OF_POSITION + " FROM {projection} p WHERE ";
    private static final String LOCK_ONE = SELECT + OF_WORKER + " ORDER BY position LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final String LOCK_FIRST = SELECT + "name = ? AND partition = 0 FOR UPDATE SKIP LOCKED";
    private static final String LOCK_REST = SELECT + "name = ? AND partition > 0 ORDER BY partition FOR UPDATE";

    /** Reads the rows that a skip changes. Takes the name and the partitions' numbers. */
    static final String LOCK_LISTED = SELECT + "name = ? AND partition = ANY (?::int[]) FOR UPDATE SKIP LOCKED";

    /** A row of the table. */
    record Partition(
            int number,
            int count,
            long position,
            List<String> emitters,
            List<String> handledEvents,
            List<String> passedEvents,
            List<String> ignoredComponents) {
        static Partition read(ResultSet row) throws SQLException {
            return new Partition(
                    row.getInt(1),
                    row.getInt(2),
                    row.getLong(3),
                    ProjectionRegistry.strings(row, 4),
                    ProjectionRegistry.strings(row, 5),
                    ProjectionRegistry.strings(row, 6),
                    ProjectionRegistry.strings(row, 7));
        }

        String key() {
            return emitters.stream()
                    .filter(each -> each.startsWith(KEY_PREFIX))
                    .map(each -> each.substring(KEY_PREFIX.length(), each.length() - 1))
                    .findFirst()
                    .orElse("");
        }
    }

    /** The locked partitions, and the stored emitters whose events they take. */
    record Locked(LockedPartitions partitions, List<String> emitters) {}

    /** Returns the parameters of {@link #OF_WORKER}. */
    Object[] parameters(int worker) {
        return worker == LogStore.ALL_PARTITIONS
                ? new Object[] {projection.name(), 1, 0}
                : new Object[] {projection.name(), projection.partitions(), worker};
    }

    /** Returns whether partitions were stored with this release's key. */
    boolean hasOwnKey(LockedPartitions partitions) {
        return partitions.key().equals(ownKey(partitions.count()));
    }

    private String ownKey(int count) {
        return count == 1 ? "" : Partitioning.keyName(projection);
    }

    /** Locks a worker's slowest partition, or all partitions. Returns null if another transaction has them. */
    @Nullable
    Locked lock(ProjectionSession session, int worker) throws SQLException {
        boolean isAll = worker == LogStore.ALL_PARTITIONS;
        var rows = new ArrayList<>(
                isAll
                        ? session.query(LOCK_FIRST, Partition::read, projection.name())
                        : session.query(LOCK_ONE, Partition::read, parameters(worker)));
        if (rows.isEmpty()) {
            return null;
        }
        var first = rows.getFirst();
        ProjectionChecks.requireEmitters(projection, first.emitters());
        if (isAll && first.count() > 1) {
            rows.addAll(session.query(LOCK_REST, Partition::read, projection.name()));
        }
        return new Locked(
                new LockedPartitions(
                        first.count(),
                        isAll ? settleKey(session, rows) : first.key(),
                        rows.stream().collect(Collectors.toMap(Partition::number, Partition::position)),
                        first.handledEvents(),
                        first.passedEvents(),
                        first.ignoredComponents()),
                first.emitters());
    }

    /** Returns the key to use. Partitions by emitter keep that key until they have been advanced to the same position. */
    private String settleKey(ProjectionSession session, List<Partition> all) throws SQLException {
        var first = all.getFirst();
        var own = ownKey(first.count());
        if (first.key().equals(own)) {
            return own;
        } else if (all.stream().allMatch(each -> each.position() == first.position())) {
            var emitters = Stream.concat(
                    first.emitters().stream().filter(each -> !each.startsWith(KEY_PREFIX)),
                    own.isEmpty() ? Stream.empty() : Stream.of(KEY_PREFIX + own + ")"));
            session.update(
                    "UPDATE {projection} SET emitters = ?::text[] WHERE name = ?",
                    emitters.toArray(String[]::new),
                    projection.name());
            return own;
        } else if (first.key().isEmpty()) {
            return "";
        }
        throw new IllegalStateException("the projection " + projection.name() + " was partitioned by " + first.key()
                + ", which is not its key in this release, so it would repeat or miss events. Let the release with that"
                + " key catch up, or rebuild it");
    }
}
