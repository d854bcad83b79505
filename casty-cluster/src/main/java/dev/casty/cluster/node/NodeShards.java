package dev.casty.cluster.node;

import dev.casty.ActorSpec;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.hosting.ActivationRequest;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardAccess;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharding.ShardServices;
import dev.casty.cluster.sharding.ShardStorage;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.ShardedStates;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link ShardedStates} on the event loop. */
final class NodeShards implements ShardedStates {
    /** Other nodes may change a {@code ONE} actor during a partition, so the token of its shard expires. */
    private static final long UNCOORDINATED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ShardServices sharding;
    private final ShardStorage storage;
    private final Loop loop;
    /** The tokens of the last call of {@link #shards}. */
    private Map<Shard, Tenure> tenures = Map.of();

    /** A shard may be closed and reopened under the same ownership, so the token also has a starting time. */
    private record Tenure(Object ownership, long sinceNanos) {}

    NodeShards(ShardServices sharding, Loop loop) {
        this.sharding = sharding;
        storage = sharding.storage();
        this.loop = loop;
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> task) {
        return CompletableFuture.completedFuture(true).thenComposeAsync(_ -> task.get(), loop::execute);
    }

    @Override
    public CompletableFuture<Shards> shards() {
        return onLoop(() -> {
            var stored = storage.storedShards().toList();
            var current = new HashMap<Shard, Tenure>();
            var owned = new HashMap<String, Object>();
            Stream.concat(stored.stream(), isShared() ? Shard.allSharedForSingletons().stream() : Stream.empty())
                    .forEach(shard -> {
                        var tenure = tenureOf(shard);
                        if (tenure != null) {
                            current.put(shard, tenure);
                            owned.put(shard.toString(), tenure);
                        }
                    });
            tenures = current;
            return CompletableFuture.completedFuture(
                    new Shards(stored.stream().map(Shard::toString).collect(Collectors.toSet()), owned));
        });
    }

    private @Nullable Tenure tenureOf(Shard shard) {
        var owners = sharding.owners();
        Object ownership = null;
        if (shard.consistency() != Consistency.ONE) {
            ownership = owners == null ? null : owners.table().ownershipToken(shard);
        } else if (strategyOf(shard).isLocal(shard)) {
            ownership = loop.nanoTime() / UNCOORDINATED_NANOS;
        }
        var known = tenures.get(shard);
        return ownership == null
                ? null
                : known != null && known.ownership().equals(ownership) ? known : new Tenure(ownership, loop.nanoTime());
    }

    private HostingStrategy strategyOf(Shard shard) {
        return storage.strategyOf(shard.consistency());
    }

    private CompletableFuture<ShardAccess> access(Shard shard) {
        var access = new CompletableFuture<ShardAccess>();
        strategyOf(shard).access(shard, access::complete, outcome -> access.completeExceptionally(ownerChanged()));
        return access;
    }

    private static IllegalStateException ownerChanged() {
        return new IllegalStateException("its owner is changing");
    }

    @Override
    public CompletableFuture<?> claim(List<String> shards) {
        return onLoop(() -> CompletableFuture.allOf(shards.stream()
                .map(each -> access(Shard.parse(each)).handle((here, elsewhere) -> true))
                .toArray(CompletableFuture<?>[]::new)));
    }

    @Override
    public CompletableFuture<?> append(String path, Function<List<Entry>, byte[]> change) {
        return onLoop(() -> access(ShardedName.parse(path).shard())
                .thenCompose(
                        shard -> sharding.activator().whileInactive(shard, path, () -> append(shard, path, change))));
    }

    private static CompletableFuture<Boolean> append(
            ShardAccess shard, String path, Function<List<Entry>, byte[]> change) {
        var read = new CompletableFuture<Optional<Stored>>();
        shard.read(path, stored -> read.complete(Optional.ofNullable(stored)));
        return read.thenCompose(found -> {
            var stored = found.orElseThrow(NodeShards::ownerChanged);
            var payload = change.apply(ShardedEntry.unwrap(stored.entries()));
            if (payload.length == 0) {
                return CompletableFuture.completedFuture(false);
            }
            var written = new CompletableFuture<Boolean>();
            var noSpec = PlainEntries.encodedSpec(List.of()); // only a snapshot stores one
            shard.append(
                    path,
                    stored.sequence() + 1,
                    ShardedEntry.wrap(Entry.Kind.CHANGE, payload, noSpec),
                    CallbackReceipt.completing(written));
            return written;
        });
    }

    @Override
    public String shardOf(String path) {
        try {
            return ShardedName.isKey(path) ? ShardedName.parse(path).shard().toString() : "";
        } catch (MalformedException mistyped) {
            return "";
        }
    }

    @Override
    public boolean mayDiverge(String path) {
        return !shardOf(path).isEmpty() && ShardedName.parse(path).consistency() == Consistency.ONE;
    }

    @Override
    public OpenJournal journal() {
        return storage.journal();
    }

    @Override
    public boolean isShared() {
        return storage.sharesJournal();
    }

    @Override
    public @Nullable String pathOfKey(String key) {
        var actor = storage.actorKeyOf(key);
        return actor == null && ActorPaths.isClusterPath(key) ? key : actor;
    }

    @Override
    public List<String> pathsOf(String name) {
        return isShared()
                ? List.of(
                        ShardedName.ofShared(name).key(),
                        ShardedName.ofSharedSingleton(name).key())
                : Stream.concat(
                                Stream.of(ActorPaths.pathOf("") + name),
                                ShardedName.allOf(name).map(ShardedName::key))
                        .toList();
    }

    @Override
    public @Nullable Duration lease() {
        var owners = sharding.owners();
        return owners == null ? null : Duration.ofNanos(owners.lease().nanosLeft());
    }

    @Override
    public CompletableFuture<String> prepareScrub() {
        return onLoop(storage::prepareScrub);
    }

    @Override
    public CompletableFuture<?> activate(String path, @Nullable ActorSpec<?> spec) {
        return onLoop(() -> {
            var done = new CompletableFuture<Boolean>();
            sharding.locator().activateHere(path, isShared() ? spec : null, outcome -> {
                if (outcome instanceof ActivationRequest.Outcome.Running(var cell)) {
                    cell.enqueueBarrier(new Barrier(() -> done.complete(true)));
                } else if (outcome instanceof ActivationRequest.Outcome.RetryLater(var reason)) {
                    done.completeExceptionally(new IllegalStateException(reason));
                } else {
                    done.complete(false);
                }
            });
            return done;
        });
    }
}
