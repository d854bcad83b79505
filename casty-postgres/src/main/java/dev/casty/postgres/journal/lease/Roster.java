package dev.casty.postgres.journal.lease;

import dev.casty.Health;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.journal.lease.Duties.Member;
import dev.casty.postgres.journal.lease.Instances.Instance;
import dev.casty.runtime.storage.tenure.Tenure;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the instances that are running beside this one, and publishes their {@link Duties}. Used like its {@link Handover}. */
final class Roster {
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);
    private static final Duration MAX_QUIET_OVERLAP = Duration.ofMinutes(10);

    /** How long an instance keeps its duties without a connection, as after a restart of the database. */
    private static final long ABSENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Instances instances;
    private final Tenure tenure;
    private final Set<Long> summoned = ConcurrentHashMap.newKeySet();

    private Map<Long, Long> ranks = Map.of();
    private @Nullable Duties duties;
    private @Nullable Long absentSince;
    private volatile @Nullable Instant overlapSince;

    Roster(Instances instances, Tenure tenure) {
        this.instances = instances;
        this.tenure = tenure;
    }

    /** Returns null if this is the only instance. */
    @Nullable
    Duties duties() {
        return duties;
    }

    /** Reads the other instances that are connected. */
    List<Instance> refresh(DatabaseConnection connection) throws SQLException {
        if (tenure.hasResigned()) {
            instances.resign(connection);
        }
        var others = instances.others(connection);
        var latest = new HashMap<Long, Long>();
        others.forEach(each -> latest.put(each.id(), each.rank()));
        if (!others.isEmpty()) {
            latest.put(instances.id(), instances.rank());
        }
        if (!awaitsReturn(connection, latest.keySet()) && !latest.equals(ranks)) {
            duties = others.isEmpty() ? null : assign(connection, others);
            ranks = latest;
            summoned.retainAll(ranks.keySet());
            tenure.setOthers(duties);
            logOverlap(connection.tables().describe(), others);
        }
        return others;
    }

    /** Whether a known instance has recently disappeared without deleting its rows, and no other has joined. */
    private boolean awaitsReturn(DatabaseConnection connection, Set<Long> present) throws SQLException {
        for (long id : ranks.keySet()) {
            if (id != instances.id()
                    && !present.contains(id)
                    && !Applications.releaseOf(connection, id).lines().isEmpty()) {
                absentSince = Objects.requireNonNullElse(absentSince, System.nanoTime());
                return System.nanoTime() - absentSince < ABSENCE_NANOS
                        && ranks.keySet().containsAll(present);
            }
        }
        absentSince = null;
        return false;
    }

    private Duties assign(DatabaseConnection connection, List<Instance> others) throws SQLException {
        var members = new ArrayList<Member>();
        for (var each : others) {
            members.add(new Member(each.id(), each.rank(), Applications.releaseOf(connection, each.id())));
        }
        var self = new Member(instances.id(), instances.rank(), Applications.releaseOf(connection, instances.id()));
        return new Duties(self, members, summoned);
    }

    /** Returns the next instance in the ring that asks for the lease, or for which work is waiting. */
    Optional<Instance> heirAmong(List<Instance> others) {
        return others.stream()
                .filter(each -> each.isAsking() || (each.isResponsive() && summoned.contains(each.id())))
                .min(Comparator.comparingLong(instances::distanceTo));
    }

    void yieldsTo(long heir) {
        summoned.remove(heir);
    }

    private void logOverlap(String journal, List<Instance> others) {
        if (others.isEmpty()) {
            LOG.info("This process is the only instance on the journal {} again", journal);
            overlapSince = null;
        } else if (overlapSince == null) {
            LOG.info(
                    "This process takes turns at the journal {} with {}",
                    journal,
                    others.stream().map(Instance::name).toList());
            overlapSince = Instant.now();
        }
    }

    /** Returns a warning if the instances have overlapped for longer than a deployment takes. Any thread. */
    Optional<Health.Reason> warning() {
        return Optional.ofNullable(overlapSince)
                .filter(since -> since.plus(MAX_QUIET_OVERLAP).isBefore(Instant.now()))
                .map(since -> Health.Reason.warning(
                        "several instances take turns at the journal, which slows them down; the log names them. Stop"
                                + " all but one, or run them as a cluster",
                        since));
    }
}
