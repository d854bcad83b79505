package dev.casty.cluster.replicated.keys;

import dev.casty.Health.Reason;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicated.keys.KeyedStateCensus.ScopedClass;
import dev.casty.cluster.routing.ProgramCompatibility;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.spi.KeyType;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's {@code keyedScope} with that of its peers and of the stored keyed states.
 *
 * <p>Each node announces its scope when it meets a peer. A node counts its states only if it has replicas in another
 * scope, or if a peer differs. It sends the counts to such a peer, which may have no replicas to judge by. A consistent
 * cluster therefore sends no extra message and reads no state. Confined to the event loop unless stated otherwise.
 */
public final class KeyedScopeMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(KeyedScopeMonitor.class);

    /** States come and go without changing the set of stored shards, so the census is repeated after this many checks. */
    private static final int CHECKS_PER_CENSUS = 60;

    private final ShardedName configured;
    private final Set<ShardedName> own;
    private final List<KeyType<?>> keys;
    private final Predicate<KeyType<?>> isUsedByKey;
    private final KeyedStateCensus census;
    private final Cluster cluster;

    /** The peers with another scope, including dead ones that may return. */
    private final Map<Peer, ScopeAnnouncement> differing = new ConcurrentHashMap<>();

    /** The explicit spawns in other scopes, which {@code keyedScope} doesn't govern. */
    private final Set<ScopedClass> spawns = ConcurrentHashMap.newKeySet();

    /** The classes that have states in other scopes, according to the last census. */
    private volatile Set<ScopedClass> elsewhere = Set.of();

    /** The result of the last census, or null if there is nothing to compare. */
    private volatile @Nullable Map<ShardedName, Long> states;

    private volatile boolean isCounting;
    private volatile @Nullable Instant since;
    private boolean mustCountAgain;
    private Basis counted = Basis.NONE;
    private int checksSinceCensus;
    private List<ScopeProblem> logged = List.of();

    /**
     * The node's access to its peers.
     *
     * @param announce sends this node's announcement to a peer again
     */
    public record Cluster(
            Peer self,
            Supplier<List<Peer>> members,
            ProgramCompatibility announcements,
            Consumer<Peer> announce,
            Supplier<Instant> clock) {}

    /** The inputs of a census whose change makes it outdated. */
    private record Basis(int shards, int spawns, boolean hasDifferingPeers) {
        static final Basis NONE = new Basis(0, 0, false);
    }

    /**
     * Creates the monitor. Call it before the node starts.
     *
     * @param effective the scope that replaces the configured one on a development node, or else the same
     * @param keys the application's durable keyed classes
     * @param isUsedByKey whether this node has addressed a class by key; thread-safe
     */
    @SuppressWarnings("this-escape") // no peer announces itself before the node starts
    public KeyedScopeMonitor(
            ShardedName configured,
            ShardedName effective,
            List<KeyType<?>> keys,
            Predicate<KeyType<?>> isUsedByKey,
            KeyedStateCensus census,
            Cluster cluster) {
        this.configured = configured;
        own = Set.copyOf(List.of(configured, effective));
        this.keys = keys;
        this.isUsedByKey = isUsedByKey;
        this.census = census;
        this.cluster = cluster;
        isCounting = !basis().equals(Basis.NONE);
        cluster.announcements().setKeyedScope(new ScopeAnnouncement(configured, null).text());
        cluster.announcements().whenKeyedScopeIsAnnounced(this::onAnnouncement);
    }

    /** Starts the first census if one is needed, and the periodic checks. Thread-safe. */
    public void start(long periodNanos) {
        if (isCounting) {
            census.loop().execute(this::count);
        }
        census.loop().execute(() -> checkLater(periodNanos));
    }

    /** Records an explicit spawn of a keyed class. Thread-safe. */
    public void onSpawn(KeyType<?> key, ShardedName scope) {
        if (!own.contains(scope)) {
            spawns.add(new ScopedClass(key, scope));
        }
    }

    /** Returns whether {@link #reasons} reflects this node's states and those of its peers. Thread-safe. */
    public boolean isSettled() {
        return !isCounting && differingMembers().values().stream().allMatch(each -> each.states() != null);
    }

    /** Thread-safe. */
    public List<Reason> reasons() {
        return problems().stream().map(this::toReason).toList();
    }

    private Reason toReason(ScopeProblem problem) {
        var time = Objects.requireNonNullElseGet(since, cluster.clock());
        return problem.makesUnready() ? new Reason(problem.text(), time, false) : Reason.warning(problem.text(), time);
    }

    /** Without its own counts, a node could mistake a peer's few states for the majority. */
    private List<ScopeProblem> problems() {
        var known = states;
        return known == null
                ? List.of()
                : ScopeProblem.findAll(configured, own, known, differingMembers(), this::isNeeded);
    }

    /** Until the application addresses such a class by key, it may be one that spawns these actors by name. */
    private boolean isNeeded(ShardedName scope) {
        return elsewhere.stream().anyMatch(each -> each.scope().equals(scope) && isUsedByKey.test(each.key()));
    }

    private Map<Peer, ScopeAnnouncement> differingMembers() {
        var found = new HashMap<>(differing);
        found.keySet().retainAll(cluster.members().get());
        return found;
    }

    private void onAnnouncement(Peer from, String text) {
        var announced = ScopeAnnouncement.parse(text).orElse(null);
        if (announced == null || announced.scope().equals(configured)) {
            return;
        }
        if (differing.put(from, announced) == null) {
            requestCensus();
        } else {
            logChanges();
        }
    }

    private void checkLater(long periodNanos) {
        census.loop().schedule(periodNanos, () -> {
            check();
            checkLater(periodNanos);
        });
    }

    private void check() {
        differing.keySet().removeIf(each -> !cluster.announcements().hasHeardFrom(List.of(each)));
        var basis = basis();
        if (!basis.equals(counted) || (!basis.equals(Basis.NONE) && ++checksSinceCensus >= CHECKS_PER_CENSUS)) {
            requestCensus();
        }
        logChanges();
    }

    private Basis basis() {
        var shards = census.shards();
        return differing.isEmpty() && shards.stream().allMatch(this::isOwn)
                ? Basis.NONE
                : new Basis(shards.size(), spawns.size(), !differing.isEmpty());
    }

    private boolean isOwn(Shard shard) {
        return own.contains(KeyedStateCensus.scopeOf(shard));
    }

    private void requestCensus() {
        if (isCounting) {
            mustCountAgain = true;
        } else {
            count();
        }
    }

    /** Counts the other scopes first, because they usually hold only named actors, and then nothing more is needed. */
    private void count() {
        isCounting = true;
        mustCountAgain = false;
        checksSinceCensus = 0;
        counted = basis();
        var shards = census.shards();
        census.count(shards.stream().filter(each -> !isOwn(each)).toList(), this::keysIn, others -> {
            elsewhere = Set.copyOf(others.keySet());
            if (others.isEmpty() && differing.isEmpty()) {
                onCounted(null);
                return;
            }
            census.count(shards.stream().filter(this::isOwn).toList(), this::keysIn, all -> {
                all.putAll(others);
                onCounted(byScope(all));
            });
        });
    }

    private static Map<ShardedName, Long> byScope(Map<ScopedClass, Long> counts) {
        return counts.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(each -> each.getKey().scope(), Map.Entry::getValue, Long::sum));
    }

    private List<KeyType<?>> keysIn(ShardedName scope) {
        return spawns.isEmpty()
                ? keys
                : keys.stream()
                        .filter(each -> !spawns.contains(new ScopedClass(each, scope)))
                        .toList();
    }

    private void onCounted(@Nullable Map<ShardedName, Long> result) {
        if (!Objects.equals(states, result)) {
            states = result;
            cluster.announcements().setKeyedScope(new ScopeAnnouncement(configured, result).text());
            cluster.members().get().stream().filter(differing::containsKey).forEach(cluster.announce());
        }
        if (mustCountAgain) {
            count();
        } else {
            isCounting = false;
            logChanges();
        }
    }

    private void logChanges() {
        var current = problems();
        since = current.isEmpty() ? null : Objects.requireNonNullElseGet(since, cluster.clock());
        current.stream()
                .filter(each -> !logged.contains(each))
                .forEach(each -> LOG.warn("{}: {}", cluster.self().address(), each.text()));
        logged = current;
    }
}
