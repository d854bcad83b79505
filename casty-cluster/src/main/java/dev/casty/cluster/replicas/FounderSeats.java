package dev.casty.cluster.replicas;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.register.Charter;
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
final class FounderSeats {
    private static final Logger LOG = LoggerFactory.getLogger(FounderSeats.class);
    private static final int CHECKS = 8;
    private static final long MAX_INTERVAL_NANOS = 1_000_000_000;
    /** A requested replacement is reported as failed after this many failed attempts. */
    private static final int MAX_FAILURES = 2;

    private final long self;
    private final List<NodeAddress> named;
    private final EmbeddedAuthority authority;
    private final StoreLocations stores;
    private final LongPredicate stays;
    private final Loop loop;
    private final long intervalNanos;
    private final AbsentFounders absent;
    private volatile int live;
    /** The number of founders requested by a replacement in progress, or 0 to keep the current number. */
    private int wanted;

    private boolean leaving;
    private boolean ended;

    /**
     * Creates the monitor of one node.
     *
     * @param named the configured founders, which are preferred for a vacant seat
     * @param stays whether the node with a storage ID is not about to leave
     */
    FounderSeats(
            long self,
            List<NodeAddress> named,
            EmbeddedAuthority authority,
            StoreLocations stores,
            LongPredicate stays,
            Loop loop,
            long replaceAfterNanos) {
        this.self = self;
        this.named = named;
        this.authority = authority;
        this.stores = stores;
        this.stays = stays;
        this.loop = loop;
        absent = new AbsentFounders(self, named, stores, replaceAfterNanos);
        intervalNanos = Math.min(MAX_INTERVAL_NANOS, replaceAfterNanos / CHECKS);
    }

    void begin() {
        if (!ended) {
            check();
            loop.schedule(intervalNanos, this::begin);
        }
    }

    void stop() {
        ended = true;
    }

    private void check() {
        var charter = authority.charter();
        var amendments = authority.amendments();
        absent.look(charter, loop.nanoTime());
        live = charter.stores().size() - absent.count();
        if (amendments == null || amendments.isBusy() || leaving || !isFirst(charter) || !stores.allKnowCharters()) {
            return;
        }
        if (!amendments.isSettled()) {
            amendments.amend(UnaryOperator.identity(), good -> {});
            return;
        }
        if (charter.stores().size() > charter.seats()) {
            // A replacement was interrupted after it had added the new founder.
            amend(charter, charter.without(leastNeeded(charter)));
            return;
        }
        var candidate = candidate(charter);
        if (candidate == null) {
            return;
        }
        if (charter.stores().size() < charter.seats()) {
            amend(charter, charter.with(candidate));
        } else {
            absent.gone(loop.nanoTime()).ifPresent(gone -> amend(charter, charter.without(gone)));
        }
    }

    private long leastNeeded(Charter charter) {
        return charter.stores().stream()
                .filter(each -> !isLive(each) || !stays.test(each))
                .min(Comparator.comparing(this::isLive))
                .orElse(charter.stores().getLast());
    }

    private boolean hasMajority(Charter charter) {
        return charter.stores().stream().filter(this::isLive).count() >= charter.majority();
    }

    /** Returns whether a majority of the current founders is alive. */
    boolean hasMajority() {
        return hasMajority(authority.charter());
    }

    /** Returns whether this node will get a seat that is vacant or about to be. */
    boolean isNext() {
        var charter = authority.charter();
        absent.look(charter, loop.nanoTime());
        var candidate = candidate(charter);
        return candidate != null
                && candidate == self
                && stores.allKnowCharters()
                && (charter.stores().size() < charter.seats()
                        || absent.gone(loop.nanoTime()).isPresent());
    }

    private void amend(Charter seen, Charter next) {
        var amendments = authority.amendments();
        if (amendments != null && hasMajority(next)) {
            amendments.amend(now -> now.equals(seen) ? next : now, good -> {
                if (good && authority.charter().equals(next)) {
                    LOG.info(
                            "The founders have changed: they are now {}",
                            next.stores().stream().map(this::name).toList());
                }
            });
        }
    }

    private String name(long store) {
        var peer = stores.liveWith(store);
        return store == self
                ? "this node"
                : peer == null ? "an unreachable node" : peer.address().toString();
    }

    /** Returns how many founders were alive at the last check. Thread-safe. */
    int live() {
        return live;
    }

    private boolean isLive(long store) {
        return store == self || stores.takesPart(store);
    }

    /** Skips leaving nodes, which only give up their own seat. */
    private boolean isFirst(Charter charter) {
        return charter.stores().stream()
                .filter(each -> isLive(each) && stays.test(each))
                .findFirst()
                .filter(each -> each == self)
                .isPresent();
    }

    /** Returns the best node to become a founder, or null if there is none. */
    private @Nullable Long candidate(Charter charter) {
        var there = new HashSet<>(stores.live());
        there.removeIf(each -> !stores.isJournal(each));
        if (!leaving && authority.hasJournal()) {
            there.add(self);
        }
        return there.stream()
                .filter(each -> stays.test(each) && !charter.stores().contains(each))
                .min(Comparator.comparing((Long each) -> !isNamed(each)).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    private boolean isNamed(long store) {
        var peer = stores.liveWith(store);
        return peer != null && named.contains(peer.address());
    }

    /**
     * Hands this node's seat to another node, if one can take it. Founders that are down are replaced first, because
     * without them and this node there might be no majority. In that case this keeps retrying, so that a node that has
     * just joined can take the seat.
     */
    void give(Runnable given) {
        leaving = true;
        replace(each -> each == self || !isLive(each), 0, done -> {
            if (done || ended || isMajorityWithoutThis() || !mayHaveSuccessor()) {
                given.run();
            } else {
                loop.schedule(intervalNanos / CHECKS, () -> give(given));
            }
        });
    }

    private boolean isMajorityWithoutThis() {
        var founders = authority.charter().stores();
        long others =
                founders.stream().filter(each -> each != self && isLive(each)).count();
        return 2 * others > founders.size();
    }

    /**
     * Whether another node has a journal and isn't a founder, even if it is leaving too. A node that has just joined
     * counts until it has announced its journal: leaving without it could cost the founders their majority for good.
     */
    private boolean mayHaveSuccessor() {
        var founders = authority.charter().stores();
        return !stores.allAnnounced()
                || stores.live().stream().anyMatch(each -> stores.isJournal(each) && !founders.contains(each));
    }

    /** Replaces all founders that are down, however briefly, and reports whether all founders are then alive. */
    void replaceAway(Consumer<Boolean> done) {
        replace(each -> !isLive(each), 0, done);
    }

    /** Like {@link #replaceAway(Consumer)}, and also changes the number of founders. */
    void replaceAway(int number, Consumer<Boolean> done) {
        wanted = number;
        replaceAway(good -> {
            wanted = 0;
            done.accept(good);
        });
    }

    /**
     * Returns the next step of a replacement. A founder that is down is removed before its successor is added, if
     * enough others are alive. A founder that still votes is removed afterwards, because another founder may have died
     * unnoticed, and the remaining ones could then never reach a majority again.
     */
    private Charter next(Charter charter, LongPredicate goes, @Nullable Long candidate) {
        int seats = seats(charter);
        int founders = charter.stores().size();
        if (candidate != null && (founders < seats || founders == seats && charter.seats() != seats)) {
            return charter.with(candidate).seating(seats);
        } else if (founders > seats) {
            return charter.without(leastNeeded(charter)).seating(seats);
        }
        var going = charter.stores().stream().filter(goes::test).min(Comparator.comparing(this::isLive));
        if (going.isEmpty()) {
            return charter;
        }
        var fewer = charter.without(going.get());
        boolean goesFirst = !isLive(going.get()) && hasMajority(fewer);
        return candidate == null || goesFirst || founders == ClusterConfig.MAX_FOUNDERS
                ? fewer
                : charter.with(candidate);
    }

    private int seats(Charter charter) {
        return wanted == 0 ? charter.seats() : wanted;
    }

    /** Replaces founders one at a time, so that at most one seat is ever vacant. */
    private void replace(LongPredicate goes, int failures, Consumer<Boolean> done) {
        var charter = authority.charter();
        var amendments = authority.amendments();
        var candidate = candidate(charter);
        boolean isVacant = charter.stores().size() < seats(charter);
        boolean isCrowded = charter.stores().size() > seats(charter);
        var next = next(charter, goes, candidate);
        if (amendments == null || ended || next.equals(charter)) {
            done.accept(!isVacant && next.equals(charter) && !charter.stores().isEmpty());
        } else if (candidate == null && !isCrowded
                || !hasMajority(next)
                || failures == MAX_FAILURES
                || !stores.allKnowCharters()) {
            done.accept(false);
        } else if (amendments.isBusy()) {
            loop.schedule(intervalNanos / CHECKS, () -> replace(goes, failures, done));
        } else {
            amendments.amend(now -> now.equals(charter) ? next : now, good -> {
                // Another node may have reconfigured the founders concurrently.
                boolean isBetter = good || !authority.charter().equals(charter);
                loop.schedule(
                        good ? 0 : intervalNanos / CHECKS,
                        () -> replace(goes, isBetter ? failures : failures + 1, done));
            });
        }
    }
}
