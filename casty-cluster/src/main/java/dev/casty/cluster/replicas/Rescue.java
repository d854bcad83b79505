package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.Acceptor;
import dev.casty.cluster.authority.register.Amendments;
import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.authority.register.Charters;
import dev.casty.cluster.ownership.SoleCopies;
import dev.casty.cluster.replicas.StaleReplicas.Verdict;
import dev.casty.cluster.replication.Copy;
import dev.casty.cluster.replication.Head;
import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a new cluster from the surviving journals after a majority of the founders, or of a shard's replicas, is
 * permanently lost. The first journal receives the newest replica of each actor, and its node is the only founder until
 * other nodes take the vacant seats. The other journals drop their replicas and get new storage IDs. The new cluster
 * has its own identity, so it rejects nodes of the old cluster that return.
 */
final class Rescue {
    /** Far above any epoch that a lost node may have promised, because fencing tokens must never decrease. */
    private static final long EPOCHS_AHEAD = 1_000_000;

    private static final int MAX_NAMED = 20;

    private final List<OpenJournal> journals;
    private final List<Function<String, Stored>> readers;
    private final StaleReplicas stale;
    private final OpenJournal first;
    private final Charter charter;
    /** The storage ID of each journal before the rescue. */
    private final List<Long> stores;

    private final Map<String, Found> copies = new TreeMap<>();
    /** The storage IDs of each shard's replicas, as agreed by the founders. */
    private final Map<Shard, List<Long>> holders = new TreeMap<>();

    private volatile @Nullable JournalException failure;

    /**
     * The surviving replicas of an actor.
     *
     * @param heads the head of each replica, by the index of its journal
     * @param place the index of the journal with the newest replica
     */
    private record Found(Copy newest, Map<Integer, Head> heads, int place) {
        Found or(Found other) {
            var newer = other.newest.head().compareTo(newest.head()) > 0 ? other : this;
            var all = new HashMap<>(heads);
            all.putAll(other.heads);
            return new Found(newer.newest, all, newer.place);
        }
    }

    Rescue(List<OpenJournal> journals) {
        this.journals = journals;
        first = journals.getFirst();
        readers = journals.stream()
                .<Function<String, Stored>>map(each -> each::read)
                .toList();
        stale = new StaleReplicas(readers);
        stores = readers.stream().map(StoreNumber::known).toList();
        charter = journals.stream()
                .map(Charters::known)
                .max(Comparator.comparingLong(Charter::number))
                .orElse(Charter.NONE);
    }

    /**
     * Performs the rescue and returns the lines of its report.
     *
     * @param changes false for a dry run
     * @throws IllegalStateException if no rescue is needed
     */
    List<String> run(boolean changes) {
        for (int place = 0; place < journals.size(); place++) {
            find(place);
        }
        var deleted = removeDeleted();
        requireNeed();
        var report = report();
        if (changes) {
            long store = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            deleted.forEach(
                    key -> write(first, JournaledCopy.PREFIX + key, new Entry(Entry.Kind.DELETION, new byte[0])));
            collect();
            begin(store);
            journals.stream().skip(1).forEach(this::release);
        }
        return report;
    }

    private void requireNeed() {
        if (charter.number() < 0) {
            throw new IllegalStateException(
                    "none of these journals knows of any founders, so there are no replicated actors to rescue:"
                            + " just start the nodes");
        }
        long here = countHere(charter.stores());
        var shards =
                copies.keySet().stream().map(each -> ReplicaName.parse(each).shard());
        if (here >= charter.majority() && shards.distinct().allMatch(this::canBeOpened)) {
            throw new IllegalStateException(
                    "the journals of " + here + " of the " + charter.stores().size()
                            + " founders are here, which is a majority: start their nodes, and the other founders will"
                            + " be replaced after replaceAfter");
        }
    }

    private long countHere(List<Long> wanted) {
        return wanted.stream().filter(stores::contains).count();
    }

    /** Returns whether a read quorum of the shard survives. Reliable only if a majority of the founders does. */
    private boolean canBeOpened(Shard shard) {
        var theirs = holdersOf(shard);
        return countHere(theirs) >= shard.readQuorum(theirs.size());
    }

    private List<Long> holdersOf(Shard shard) {
        return holders.computeIfAbsent(
                shard, any -> SoleCopies.holders(Acceptor.newest(readers, SoleCopies.register(shard))));
    }

    private void find(int place) {
        var journal = journals.get(place);
        for (var key : journal.keys()) {
            if (key.startsWith(JournaledCopy.PREFIX)) {
                var copy = JournaledCopy.read(journal.read(key).entries());
                copies.merge(
                        key.substring(JournaledCopy.PREFIX.length()),
                        new Found(copy, Map.of(place, copy.head()), place),
                        Found::or);
            }
        }
    }

    /** Drops the actors that were deleted while their surviving replicas were down, and returns their keys. */
    private List<String> removeDeleted() {
        var deleted = copies.entrySet().stream()
                .filter(each -> stale.judge(
                                ReplicaName.parse(each.getKey()).shard(),
                                each.getValue().heads())
                        == Verdict.DELETED)
                .map(Map.Entry::getKey)
                .toList();
        deleted.forEach(copies::remove);
        return deleted;
    }

    /** Copies the newest replicas into the first journal. */
    private void collect() {
        copies.forEach((key, found) -> {
            if (found.place() != 0) {
                write(first, JournaledCopy.PREFIX + key, JournaledCopy.entryOf(found.newest()));
            }
        });
        requireWritten(first);
    }

    /** Makes the first journal's node the only founder, and the only holder of every shard. */
    private void begin(long store) {
        OutdatedStore.forgetPromises(first);
        var next = new Charter(charter.number() + 1, List.of(store), charter.seats(), List.of(store));
        var epochs = new TreeMap<Shard, Long>();
        copies.forEach((key, found) -> epochs.merge(
                ReplicaName.parse(key).shard(), found.newest().head().epoch(), Math::max));
        epochs.forEach((shard, epoch) ->
                decide(store, SoleCopies.register(shard), SoleCopies.grant(epoch + EPOCHS_AHEAD, store)));
        decide(store, Amendments.REGISTER, Amendments.settled(next));
        write(first, Charters.KEY, Charters.entryOf(next));
        write(first, StoreNumber.KEY, StoreNumber.entryOf(store));
        requireWritten(first);
    }

    private void decide(long store, String register, byte[] value) {
        write(first, Acceptor.keyOf(register), Acceptor.entryOf(new Register(1, value), store));
    }

    /** Prepares a journal to join the new cluster with only its unreplicated states. */
    private void release(OpenJournal journal) {
        OutdatedStore.mark(journal);
        write(journal, Charters.KEY, new Entry(Entry.Kind.DELETION, new byte[0]));
        requireWritten(journal);
    }

    private void write(OpenJournal journal, String key, Entry entry) {
        long number = journal.read(key).sequence() + 1;
        journal.append(key, number, entry.kind(), entry.payload(), new FailureReceipt(cause -> failure = cause));
    }

    private void requireWritten(OpenJournal journal) {
        journal.read(StoreNumber.KEY); // a read waits for all earlier writes
        var cause = failure;
        if (cause != null) {
            throw new JournalException("a write failed; fix the cause and run the rescue again: " + cause.getMessage());
        }
    }

    private List<String> report() {
        var lines = new ArrayList<String>();
        var uncertain = copies.entrySet().stream()
                .filter(each -> isUncertain(ReplicaName.parse(each.getKey()), each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        lines.add(copies.size() + " replicated actors have a replica here. Any others will start with empty state");
        if (!uncertain.isEmpty()) {
            lines.add(uncertain.size() + " of them may lack their last changes, because too few replicas are here:");
            uncertain.stream().limit(MAX_NAMED).forEach(each -> lines.add("  " + each));
            if (uncertain.size() > MAX_NAMED) {
                lines.add("  and " + (uncertain.size() - MAX_NAMED) + " more");
            }
        }
        return lines;
    }

    /** Returns whether a quorum may have had a newer state. */
    private boolean isUncertain(ReplicaName name, Found found) {
        var shard = name.shard();
        // A node keeps its data when it stops being a replica, so only the current holders count, if they are known.
        long here = countHere(charter.stores()) >= charter.majority()
                ? countHere(holdersOf(shard))
                : found.heads().size();
        return here < shard.replicas() - shard.needed() + 1 || stale.judge(shard, found.heads()) != Verdict.CURRENT;
    }
}
