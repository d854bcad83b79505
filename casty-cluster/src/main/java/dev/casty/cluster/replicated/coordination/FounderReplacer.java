package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.StandingWarning;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the number of founders at its target. It fills vacant seats, and replaces a founder that has been down for too
 * long or has lost its journal, provided that another node with a journal can take the seat. It also moves seats out of a
 * zone that has their majority. The first live founder does this; it is harmless if two nodes both believe they are first. Confined to the event loop.
 */
public final class FounderReplacer {
    private static final Logger LOG = LoggerFactory.getLogger(FounderReplacer.class);
    private static final int CHECKS_PER_TIMEOUT = 8;
    private static final long MAX_INTERVAL_NANOS = 1_000_000_000;
    /** A requested replacement is reported as failed after this many failed attempts. */
    private static final int MAX_FAILURES = 2;

    private final long self;
    private final ConfiguredFounders configured;
    private final EmbeddedAuthority authority;
    private final PeerStorages storages;
    private final RosterTracker roster;
    private final Loop loop;
    private final long intervalNanos;
    private final FounderAbsences absences;
    private final StandingWarning zoneWarning;
    private final SpareVoteMonitor spareVotes = new SpareVoteMonitor();
    private volatile FounderStatus status = FounderStatus.UNKNOWN;
    /** The number of founders requested by a replacement in progress, or 0 to keep the current number. */
    private int requestedSeats;

    private boolean leaving;
    private boolean stopped;

    /**
     * Creates the monitor of one node.
     *
     * @param configured the initial founders, which are preferred for a vacant seat
     */
    public FounderReplacer(
            long self,
            ConfiguredFounders configured,
            EmbeddedAuthority authority,
            PeerStorages storages,
            RosterTracker roster,
            Loop loop,
            long replaceAfterNanos) {
        this.self = self;
        this.configured = configured;
        this.authority = authority;
        this.storages = storages;
        this.roster = roster;
        this.loop = loop;
        absences = new FounderAbsences(self, configured.addresses(), storages, replaceAfterNanos);
        zoneWarning = new StandingWarning(loop);
        intervalNanos = Math.min(MAX_INTERVAL_NANOS, replaceAfterNanos / CHECKS_PER_TIMEOUT);
    }

    public void start() {
        if (!stopped) {
            check();
            loop.schedule(intervalNanos, this::start);
        }
    }

    public void stop() {
        stopped = true;
    }

    private void check() {
        var voters = authority.voters();
        var reconfiguration = authority.reconfiguration();
        absences.update(voters, loop.nanoTime());
        status = absences.status(voters);
        zones().dominantZone(voters).ifPresentOrElse(this::warnOfZone, zoneWarning::clear);
        if (spareVotes.shouldWarn(voters, status.liveCount(), loop.nanoTime()) && isFirst(voters)) {
            LOG.warn(
                    "Only {} of the founders {} are running, which is a bare majority. If one more stops, QUORUM and"
                            + " ALL actors become unavailable. Start another node with a journal",
                    status.liveCount(),
                    names(voters));
        }
        if (!hasMajority(voters)) {
            authority.compareVoters();
        }
        if (reconfiguration == null
                || reconfiguration.isBusy()
                || leaving
                || !isFirst(voters)
                || !storages.allAnnounced()) {
            return;
        }
        if (!reconfiguration.isSettled() || !repair(voters).equals(voters)) {
            reconfigure(this::repair, succeeded -> {
                if (succeeded && !stopped && !authority.voters().equals(voters)) {
                    check();
                }
            });
        }
    }

    private void warnOfZone(String zone) {
        zoneWarning.raise("the zone " + zone + " has a majority of the founders " + status.all()
                + ", so QUORUM and ALL actors would be unavailable without it. "
                + (configured.areNamed()
                        ? "Founders that the configuration names keep their seats. Remove that setting, and keep the"
                                + " same nodes as the seeds"
                        : "If this lasts, run three or five founders, and a node with a journal in each zone"));
    }

    /** Returns the warning that one zone has a majority of the founders. Thread-safe. */
    public Optional<ServiceGap> zoneWarning() {
        return zoneWarning.get();
    }

    private FounderZones zones() {
        return new FounderZones(roster.placement().profiles(), this::isNamed);
    }

    /** Returns the next step toward the target number of live founders, or the same configuration if there is none. */
    private VoterConfig repair(VoterConfig voters) {
        int founders = voters.voters().size();
        if (founders > voters.targetSize()) {
            // A replacement was interrupted after it had added the new founder.
            return voters.without(leastNeeded(voters));
        }
        var candidate = candidate(voters);
        if (candidate == null) {
            // Completes a shrink that was interrupted before its last step.
            var fewer =
                    ShrinkPolicy.next(voters, each -> isLive(each) || roster.contains(each), Comparator.naturalOrder());
            return fewer.majority() < voters.majority() ? fewer : voters;
        }
        if (founders == voters.targetSize()) {
            return absences.nextToReplace(loop.nanoTime())
                    .map(voters::without)
                    .orElseGet(() -> spread(voters, candidate));
        }
        // A founder that is down makes way first, or the larger majority would depend on the candidate's vote.
        var more = voters.with(candidate);
        long weakest = leastNeeded(voters);
        return more.majority() > voters.majority() && !isLive(weakest) && founders > 1 ? voters.without(weakest) : more;
    }

    /**
     * Starts to move a seat out of a dominant zone, if all founders are up and all zones are known. As in
     * {@link #next}, the successor is added first if there is room for it.
     */
    private VoterConfig spread(VoterConfig voters, long candidate) {
        if (!roster.placement().isBalanced()
                || !voters.voters().stream().allMatch(this::stays)
                || !zones().shouldMoveSeat(voters, candidate)) {
            return voters;
        }
        return voters.voters().size() < ClusterConfig.MAX_FOUNDERS
                ? voters.with(candidate)
                : voters.without(zones().mostRedundant(voters));
    }

    private long leastNeeded(VoterConfig voters) {
        return voters.voters().stream()
                .filter(each -> !stays(each))
                .min(Comparator.comparing(this::isLive))
                .orElseGet(() -> zones().mostRedundant(voters));
    }

    private boolean hasMajority(VoterConfig voters) {
        return voters.voters().stream().filter(this::isLive).count() >= voters.majority();
    }

    /** Returns whether a majority of the current founders is alive. */
    public boolean hasMajority() {
        return hasMajority(authority.voters());
    }

    /** Returns whether this node will get a seat that is vacant or about to be. */
    public boolean isNextCandidate() {
        var voters = authority.voters();
        absences.update(voters, loop.nanoTime());
        var candidate = candidate(voters);
        return candidate != null
                && candidate == self
                && storages.allAnnounced()
                && (voters.voters().size() < voters.targetSize()
                        || absences.nextToReplace(loop.nanoTime()).isPresent());
    }

    /**
     * Applies one change, which is planned with the current founders and a fresh roster, so that a node that has
     * started to leave doesn't get a seat. It also succeeds if the plan then changes nothing.
     */
    void reconfigure(UnaryOperator<VoterConfig> plan, Consumer<Boolean> done) {
        var reconfiguration = authority.reconfiguration();
        if (reconfiguration == null || stopped) {
            done.accept(false);
            return;
        }
        var before = authority.voters();
        UnaryOperator<VoterConfig> change = current -> {
            var next = plan.apply(current);
            return hasMajority(next) && storages.allAnnounced() ? next : current;
        };
        reconfiguration.reconfigure(roster::tryRefresh, change, succeeded -> {
            if (succeeded && !authority.voters().equals(before)) {
                LOG.info("The founders have changed: they are now {}", names(authority.voters()));
                authority.broadcastVoters();
            }
            done.accept(succeeded);
        });
    }

    private List<String> names(VoterConfig voters) {
        return voters.voters().stream().map(absences::nameOf).toList();
    }

    /** Returns the founders at the last check. Thread-safe. */
    public FounderStatus status() {
        return status;
    }

    /** Returns the founders' prospects if this node left now. */
    public RemainingFounders remaining() {
        var voters = authority.voters();
        var nodes = new HashSet<>(storages.remainingIds(roster::contains));
        nodes.removeIf(each -> !storages.hasJournal(each));
        return new RemainingFounders(self, voters, names(voters), nodes, storages.allAnnounced());
    }

    boolean isLive(long storageId) {
        return storageId == self || storages.isActive(storageId);
    }

    /** Returns whether a node is alive and not leaving. */
    boolean stays(long storageId) {
        return isLive(storageId) && roster.contains(storageId);
    }

    boolean hasCandidate(VoterConfig voters) {
        return candidate(voters) != null;
    }

    /** Skips leaving nodes, which run a {@link SeatTransfer} instead. */
    private boolean isFirst(VoterConfig voters) {
        return voters.voters().stream()
                .filter(this::stays)
                .findFirst()
                .filter(each -> each == self)
                .isPresent();
    }

    /** Returns the best node to become a founder, or null if there is none. */
    private @Nullable Long candidate(VoterConfig voters) {
        var eligible = new HashSet<>(storages.activeIds());
        eligible.removeIf(each -> !storages.hasJournal(each));
        if (!leaving && authority.hasJournal()) {
            eligible.add(self);
        }
        var zones = zones();
        return eligible.stream()
                .filter(each -> roster.contains(each) && !voters.voters().contains(each))
                .min(Comparator.comparing((Long each) -> !isNamed(each))
                        .thenComparingLong(each -> zones.seatsInZoneOf(each, voters))
                        .thenComparing(each -> !isConfigured(each))
                        .thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    private boolean isNamed(long storageId) {
        return configured.areNamed() && isConfigured(storageId);
    }

    private boolean isConfigured(long storageId) {
        var peer = storages.livePeer(storageId);
        return peer != null && configured.addresses().contains(peer.address());
    }

    /** Ends this node's periodic repairs, and starts its {@link SeatTransfer}. */
    public void handOverSeat(Runnable onDone) {
        leaving = true;
        new SeatTransfer(self, this, authority, storages, onDone).attempt();
    }

    /** Runs a task after a short pause, with a fresh roster if it can be read, unless the node has stopped by then. */
    void retryLater(Runnable task) {
        loop.schedule(intervalNanos / CHECKS_PER_TIMEOUT, () -> {
            if (stopped) {
                return;
            }
            if (hasMajority()) {
                roster.tryRefresh(succeeded -> task.run());
            } else {
                task.run();
            }
        });
    }

    /** Replaces all founders that are down, however briefly, and reports whether all founders are then alive. */
    public void replaceAbsent(Consumer<Boolean> done) {
        replace(each -> !isLive(each), 0, done);
    }

    /** Like {@link #replaceAbsent(Consumer)}, and also changes the number of founders. */
    public void replaceAbsent(int number, Consumer<Boolean> done) {
        requestedSeats = number;
        replaceAbsent(succeeded -> {
            requestedSeats = 0;
            done.accept(succeeded);
        });
    }

    /**
     * Returns the next step of a replacement. A founder that is down is removed before its successor is added, if
     * enough others are alive. A founder that still votes is removed afterwards, because another founder may have died
     * unnoticed, and the remaining ones could then never reach a majority again.
     */
    private VoterConfig next(VoterConfig voters, LongPredicate shouldRemove, @Nullable Long candidate) {
        int seats = seats(voters);
        int founders = voters.voters().size();
        if (candidate != null && (founders < seats || (founders == seats && voters.targetSize() != seats))) {
            return voters.with(candidate).withTargetSize(seats);
        } else if (founders > seats) {
            return voters.without(leastNeeded(voters)).withTargetSize(seats);
        }
        var outgoing = voters.voters().stream().filter(shouldRemove::test).min(Comparator.comparing(this::isLive));
        if (outgoing.isEmpty()) {
            return voters;
        }
        var fewer = voters.without(outgoing.get());
        boolean removeFirst = !isLive(outgoing.get()) && hasMajority(fewer);
        return candidate == null || removeFirst || founders == ClusterConfig.MAX_FOUNDERS
                ? fewer
                : voters.with(candidate);
    }

    private int seats(VoterConfig voters) {
        return requestedSeats == 0 ? voters.targetSize() : requestedSeats;
    }

    /** Replaces founders one at a time, so that at most one seat is ever vacant. */
    void replace(LongPredicate shouldRemove, int failures, Consumer<Boolean> done) {
        var voters = authority.voters();
        var reconfiguration = authority.reconfiguration();
        var candidate = candidate(voters);
        boolean isVacant = voters.voters().size() < seats(voters);
        boolean hasSurplus = voters.voters().size() > seats(voters);
        var next = next(voters, shouldRemove, candidate);
        if (reconfiguration == null || stopped || next.equals(voters)) {
            done.accept(!isVacant && next.equals(voters) && !voters.voters().isEmpty());
        } else if ((candidate == null && !hasSurplus)
                || !hasMajority(next)
                || failures == MAX_FAILURES
                || !storages.allAnnounced()) {
            done.accept(false);
        } else if (reconfiguration.isBusy()) {
            loop.schedule(intervalNanos / CHECKS_PER_TIMEOUT, () -> replace(shouldRemove, failures, done));
        } else {
            UnaryOperator<VoterConfig> unlessOutdated =
                    current -> current.equals(voters) && Objects.equals(candidate(current), candidate) ? next : current;
            reconfigure(unlessOutdated, succeeded -> {
                // Another node may have reconfigured the founders concurrently.
                boolean madeProgress = succeeded || !authority.voters().equals(voters);
                loop.schedule(
                        succeeded ? 0 : intervalNanos / CHECKS_PER_TIMEOUT,
                        () -> replace(shouldRemove, madeProgress ? failures : failures + 1, done));
            });
        }
    }
}
