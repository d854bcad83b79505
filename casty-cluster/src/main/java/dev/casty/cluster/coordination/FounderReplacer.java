package dev.casty.cluster.coordination;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.paxos.VoterConfig;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.transport.Loop;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the number of founders constant by replacing a founder that has been down for too long or has lost its journal,
 * provided that another node with a journal can take its seat. The first live founder does this; it is harmless if two
 * nodes both believe they are first. Confined to the event loop.
 */
public final class FounderReplacer {
    private static final Logger LOG = LoggerFactory.getLogger(FounderReplacer.class);
    private static final int CHECKS_PER_TIMEOUT = 8;
    private static final long MAX_INTERVAL_NANOS = 1_000_000_000;
    /** A requested replacement is reported as failed after this many failed attempts. */
    private static final int MAX_FAILURES = 2;

    private final long self;
    private final List<NodeAddress> configuredFounders;
    private final EmbeddedAuthority authority;
    private final PeerStorages storages;
    private final LongPredicate stays;
    private final Loop loop;
    private final long intervalNanos;
    private final FounderAbsences absences;
    private volatile int liveCount;
    /** The number of founders requested by a replacement in progress, or 0 to keep the current number. */
    private int requestedSeats;

    private boolean leaving;
    private boolean stopped;

    /**
     * Creates the monitor of one node.
     *
     * @param configuredFounders the configured founders, which are preferred for a vacant seat
     * @param stays whether the node with a storage ID is not about to leave
     */
    public FounderReplacer(
            long self,
            List<NodeAddress> configuredFounders,
            EmbeddedAuthority authority,
            PeerStorages storages,
            LongPredicate stays,
            Loop loop,
            long replaceAfterNanos) {
        this.self = self;
        this.configuredFounders = configuredFounders;
        this.authority = authority;
        this.storages = storages;
        this.stays = stays;
        this.loop = loop;
        absences = new FounderAbsences(self, configuredFounders, storages, replaceAfterNanos);
        intervalNanos = Math.min(MAX_INTERVAL_NANOS, replaceAfterNanos / CHECKS_PER_TIMEOUT);
    }

    void start() {
        if (!stopped) {
            check();
            loop.schedule(intervalNanos, this::start);
        }
    }

    void stop() {
        stopped = true;
    }

    private void check() {
        var voters = authority.voters();
        var reconfiguration = authority.reconfiguration();
        absences.update(voters, loop.nanoTime());
        liveCount = voters.voters().size() - absences.count();
        if (reconfiguration == null
                || reconfiguration.isBusy()
                || leaving
                || !isFirst(voters)
                || !storages.allSupportReconfiguration()) {
            return;
        }
        if (!reconfiguration.isSettled()) {
            reconfiguration.reconfigure(UnaryOperator.identity(), succeeded -> {});
            return;
        }
        if (voters.voters().size() > voters.targetSize()) {
            // A replacement was interrupted after it had added the new founder.
            reconfigure(voters, voters.without(leastNeeded(voters)));
            return;
        }
        var candidate = candidate(voters);
        if (candidate == null) {
            return;
        }
        if (voters.voters().size() < voters.targetSize()) {
            reconfigure(voters, voters.with(candidate));
        } else {
            absences.nextToReplace(loop.nanoTime())
                    .ifPresent(absentFounder -> reconfigure(voters, voters.without(absentFounder)));
        }
    }

    private long leastNeeded(VoterConfig voters) {
        return voters.voters().stream()
                .filter(each -> !isLive(each) || !stays.test(each))
                .min(Comparator.comparing(this::isLive))
                .orElse(voters.voters().getLast());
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
                && storages.allSupportReconfiguration()
                && (voters.voters().size() < voters.targetSize()
                        || absences.nextToReplace(loop.nanoTime()).isPresent());
    }

    private void reconfigure(VoterConfig expected, VoterConfig next) {
        var reconfiguration = authority.reconfiguration();
        if (reconfiguration != null && hasMajority(next)) {
            reconfiguration.reconfigure(current -> current.equals(expected) ? next : current, succeeded -> {
                if (succeeded && authority.voters().equals(next)) {
                    LOG.info(
                            "The founders have changed: they are now {}",
                            next.voters().stream().map(this::name).toList());
                }
            });
        }
    }

    private String name(long storageId) {
        var peer = storages.livePeer(storageId);
        return storageId == self
                ? "this node"
                : peer == null ? "an unreachable node" : peer.address().toString();
    }

    /** Returns how many founders were alive at the last check. Thread-safe. */
    int liveCount() {
        return liveCount;
    }

    private boolean isLive(long storageId) {
        return storageId == self || storages.isActive(storageId);
    }

    /** Skips leaving nodes, which only give up their own seat. */
    private boolean isFirst(VoterConfig voters) {
        return voters.voters().stream()
                .filter(each -> isLive(each) && stays.test(each))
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
        return eligible.stream()
                .filter(each -> stays.test(each) && !voters.voters().contains(each))
                .min(Comparator.comparing((Long each) -> !isConfigured(each)).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    private boolean isConfigured(long storageId) {
        var peer = storages.livePeer(storageId);
        return peer != null && configuredFounders.contains(peer.address());
    }

    /**
     * Hands this node's seat to another node, if one can take it. Founders that are down are replaced first, because
     * without them and this node there might be no majority. In that case this keeps retrying, so that a node that has
     * just joined can take the seat.
     */
    void handOverSeat(Runnable onDone) {
        leaving = true;
        replace(each -> each == self || !isLive(each), 0, done -> {
            if (done || stopped || isMajorityWithoutThis() || !mayHaveSuccessor()) {
                onDone.run();
            } else {
                loop.schedule(intervalNanos / CHECKS_PER_TIMEOUT, () -> handOverSeat(onDone));
            }
        });
    }

    private boolean isMajorityWithoutThis() {
        var founders = authority.voters().voters();
        long others =
                founders.stream().filter(each -> each != self && isLive(each)).count();
        return 2 * others > founders.size();
    }

    /**
     * Whether another node has a journal and isn't a founder, even if it is leaving too. A node that has just joined
     * counts until it has announced its journal: leaving without it could cost the founders their majority for good.
     */
    private boolean mayHaveSuccessor() {
        var founders = authority.voters().voters();
        return !storages.allAnnounced()
                || storages.activeIds().stream()
                        .anyMatch(each -> storages.hasJournal(each) && !founders.contains(each));
    }

    /** Replaces all founders that are down, however briefly, and reports whether all founders are then alive. */
    void replaceAbsent(Consumer<Boolean> done) {
        replace(each -> !isLive(each), 0, done);
    }

    /** Like {@link #replaceAbsent(Consumer)}, and also changes the number of founders. */
    void replaceAbsent(int number, Consumer<Boolean> done) {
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
        if (candidate != null && (founders < seats || founders == seats && voters.targetSize() != seats)) {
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
    private void replace(LongPredicate shouldRemove, int failures, Consumer<Boolean> done) {
        var voters = authority.voters();
        var reconfiguration = authority.reconfiguration();
        var candidate = candidate(voters);
        boolean isVacant = voters.voters().size() < seats(voters);
        boolean hasSurplus = voters.voters().size() > seats(voters);
        var next = next(voters, shouldRemove, candidate);
        if (reconfiguration == null || stopped || next.equals(voters)) {
            done.accept(!isVacant && next.equals(voters) && !voters.voters().isEmpty());
        } else if (candidate == null && !hasSurplus
                || !hasMajority(next)
                || failures == MAX_FAILURES
                || !storages.allSupportReconfiguration()) {
            done.accept(false);
        } else if (reconfiguration.isBusy()) {
            loop.schedule(intervalNanos / CHECKS_PER_TIMEOUT, () -> replace(shouldRemove, failures, done));
        } else {
            reconfiguration.reconfigure(current -> current.equals(voters) ? next : current, succeeded -> {
                // Another node may have reconfigured the founders concurrently.
                boolean madeProgress = succeeded || !authority.voters().equals(voters);
                loop.schedule(
                        succeeded ? 0 : intervalNanos / CHECKS_PER_TIMEOUT,
                        () -> replace(shouldRemove, madeProgress ? failures : failures + 1, done));
            });
        }
    }
}
