package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.Lease;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects nodes that renew their leases with an external authority, but that this node can't reach. They keep their
 * shards, so their actors don't answer here. A node that has died stops renewing, and is not reported.
 *
 * <p>With a shared journal, a sample of the shards shows which side of such a partition can serve most actors. All
 * nodes use the same sample, so that of two sides at most one is unready. Otherwise a node is unready if it reaches no
 * peer and owns no shard. Runs on the loop.
 */
final class UnreachableOwners {
    private static final List<Shard> SAMPLE = Shard.allShared().subList(0, 32);

    private final OwnershipContext context;
    private final Loop loop;
    private final RosterTracker roster;
    private final StoreNetwork network;
    private final OwnedShardTable owned;
    private final RunningPeers peers;
    private final boolean sharesJournal;
    /** Half a lease, in which its holder renews it twice. */
    private final long intervalNanos;

    /** The last lease that was read of each store that is not a member. */
    private Map<Long, Lease> leases = Map.of();
    /** The non-members that were renewing. They stay under observation even if they are removed from the roster. */
    private Set<Long> renewing = Set.of();

    private long surveyedAt;
    private boolean surveying;
    private boolean decided;
    private volatile @Nullable ServiceGap gap;

    UnreachableOwners(ShardLifecycle shards, RunningPeers peers, boolean sharesJournal) {
        this.peers = peers;
        context = shards.context();
        loop = context.loop();
        network = context.network();
        roster = shards.roster();
        owned = shards.table();
        this.sharesJournal = sharesJournal;
        intervalNanos = context.settings().leaseNanos() / 2;
    }

    /** Called periodically. Reads nothing while every store on the roster is a member. */
    void check() {
        var absent = new TreeSet<>(roster.roster().stores());
        absent.addAll(renewing);
        absent.removeIf(context::isAlive);
        if (absent.isEmpty()) {
            leases = Map.of();
            peers.observe(leases);
            setRenewing(Set.of());
            gap = null;
        } else if (!surveying && (leases.isEmpty() || loop.nanoTime() - surveyedAt >= intervalNanos)) {
            surveying = true;
            readAll(absent, Lease::register, this::onLeases);
        }
    }

    /** Returns whether a node that has just started knows which of the others it can reach. */
    boolean isDecided() {
        return decided || roster.roster().stores().stream().allMatch(context::isAlive);
    }

    private void onLeases(Map<Long, Register> read) {
        var before = leases;
        var now = new HashMap<Long, Lease>();
        read.forEach((store, register) -> now.put(store, Lease.of(register)));
        leases = now;
        peers.observe(now);
        surveyedAt = loop.nanoTime();
        var renewed = new TreeSet<>(now.keySet());
        now.forEach((store, lease) -> {
            if (lease.ended() || lease.equals(before.getOrDefault(store, lease))) {
                renewed.remove(store);
            }
        });
        setRenewing(renewed);
        boolean isComplete =
                now.entrySet().stream().allMatch(each -> each.getValue().ended() || before.containsKey(each.getKey()));
        if (renewed.isEmpty() || !sharesJournal) {
            report(isComplete, network.liveStores().isEmpty() && owned.all().isEmpty());
        } else {
            readAll(SAMPLE, ShardAssignment::register, sample -> report(isComplete, ownMost(sample.values())));
        }
    }

    private void setRenewing(Set<Long> stores) {
        renewing = stores;
        if (sharesJournal) {
            roster.retain(stores);
        }
    }

    private boolean ownMost(Collection<Register> sample) {
        var owners = sample.stream()
                .map(each -> ShardAssignment.of(each).owner())
                .filter(each -> each != 0)
                .toList();
        return 2 * owners.stream().filter(this::isUnreachable).count() > owners.size();
    }

    private boolean isUnreachable(long store) {
        return renewing.contains(store) && !network.isLive(store);
    }

    /** Reads the addresses first, because this node may never have met those nodes. */
    private void report(boolean isComplete, boolean affectsMost) {
        var stores = renewing.stream().filter(this::isUnreachable).toList();
        readAll(stores, AddressBook::register, addresses -> {
            surveying = false;
            decided |= isComplete;
            publish(
                    stores.stream()
                            .map(each -> nameOf(each, addresses.get(each)))
                            .toList(),
                    affectsMost);
        });
    }

    private String nameOf(long store, @Nullable Register address) {
        return address == null || address.version() == 0
                ? network.nameOf(store)
                : AddressBook.addressIn(address).toString();
    }

    private void publish(List<String> names, boolean affectsMost) {
        var before = gap;
        gap = names.isEmpty()
                ? null
                : new ServiceGap(
                        "this node can't reach " + String.join(", ", names) + ", although the authority shows that"
                                + " they are running. " + (affectsMost ? "They own most actors, and asks" : "Asks")
                                + " to their actors fail on this node. Check the advertised addresses, and the network"
                                + " between the nodes",
                        before == null ? loop.nanoTime() : before.sinceNanos(),
                        affectsMost);
    }

    /** Reads one register for each key. If the authority doesn't respond, the last result stays in force. */
    private <K> void readAll(Collection<K> keys, Function<K, String> register, Consumer<Map<K, Register>> done) {
        var read = new HashMap<K, Register>();
        if (keys.isEmpty()) {
            done.accept(read);
        }
        var remaining = new int[] {keys.size()};
        for (var key : keys) {
            context.registers().read(register.apply(key), value -> {
                if (value != null) {
                    read.put(key, value);
                }
                if (--remaining[0] == 0 && read.size() == keys.size()) {
                    done.accept(read);
                } else if (remaining[0] == 0) {
                    surveying = false;
                }
            });
        }
    }

    /** Returns the result of the last survey. Thread-safe. */
    Optional<ServiceGap> gap() {
        return Optional.ofNullable(gap);
    }
}
