package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.lease.GenerationMonitor;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.AuthorityReader;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.StartupReadiness;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharding.ShardContext;
import dev.casty.cluster.sharding.ShardServices;
import dev.casty.cluster.sharding.ShardStorage;
import dev.casty.cluster.sharding.StoragePeers;
import dev.casty.cluster.storage.StorageAnnouncement;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.JournalKeys;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Stores the states of sharded actors in a journal that all nodes share. A node keeps nothing of its own, so each run
 * has a new storage ID. That ID is the process's uid, which lets other nodes identify a process from its listing.
 * Confined to the event loop unless stated otherwise.
 */
public final class SharedJournalStorage implements ShardStorage, StoragePeers {
    /** How much longer than a failover a read of the stored keys may take. */
    private static final Duration KEY_READ_MARGIN = Duration.ofSeconds(4);

    private final ShardContext context;
    private final SharedJournalView view;
    private final SharedStateStore states;
    private final ShardServices services;
    private final OwnershipService owners;
    private final AuthorityReader authority;

    @SuppressWarnings("this-escape") // no actor starts before the node does
    public SharedJournalStorage(ShardContext context, SharedJournalView view, Authority authority) {
        this.context = context;
        this.view = view;
        var loop = context.loop();
        this.authority = new AuthorityReader(authority, loop, context.random());
        states = new SharedStateStore(
                view.journal(), loop, millis -> services().waker().expect(millis));
        services = new ShardServices(context, this, context.self().uid(), null, view, this::newActorJournal);
        var generations = new GenerationMonitor(
                states::generation, loop, context.settings().leaseNanos());
        var ownership = services.ownershipContext(new RegisterClient(authority, loop, generations));
        owners = services.createOwners(new FencedOwnership(ownership, states, generations, services::forgetLocations));
        view.setOwnedRanges(owners.table()::ranges);
    }

    private StateJournal newActorJournal(ShardServices actors) {
        return new SharedStateJournal(states, shard -> owners.table().ownershipToken(shard), actors, context.closing());
    }

    @Override
    public ShardServices services() {
        return services;
    }

    @Override
    public boolean sharesJournal() {
        return true;
    }

    @Override
    public void start(Consumer<Runnable> whenPermitted) {
        whenPermitted.accept(() -> authority.readOrCreateId(id -> {
            context.transport().identity().setBootstrapId(id);
            services.startOwning(owners);
        }));
        services.startReadinessCheck(StartupReadiness.withoutFounders(owners));
    }

    @Override
    public void stop() {
        authority.stop();
    }

    // ---- states

    @Override
    public OpenJournal journal() {
        return view;
    }

    @Override
    public StoredKeys storedKeys(KeyType<?> key, ShardedName scope, Platform platform) {
        var reads = new BlockingReads(
                platform, KEY_READ_MARGIN.plusNanos(context.settings().takeoverNanos()));
        return new JournalKeys(key, view.journal(), scope.key(), entries -> isState(key, entries), reads);
    }

    private static boolean isState(KeyType<?> key, List<Entry> stored) {
        return ShardedEntry.isStateOf(key.type().stableName(), SharedStateStore.withoutTimes(stored));
    }

    @Override
    public Stream<Shard> storedShards() {
        return Shard.allShared().stream();
    }

    @Override
    public void findSingletonShards(Consumer<Shard> found) {
        states.findKeys(
                Shard.allSharedForSingletons(),
                keys -> keys.stream()
                        .map(each -> ShardedName.parse(each).shard())
                        .distinct()
                        .sorted()
                        .forEach(found));
    }

    // ---- peers

    @Override
    public StoragePeers peers() {
        return this;
    }

    @Override
    public StorageAnnouncement announcement(boolean isNew) {
        return StorageAnnouncement.ofSharedJournal(services.storageId(), isNew);
    }

    /** Rejects the nodes of a cluster that has founders. */
    @Override
    public boolean admit(Peer from, StorageAnnouncement announcement) {
        boolean isCompatible = context.transport()
                .identity()
                .isCompatibleWith(announcement.voters().bootstrapId());
        if (!isCompatible) {
            context.transport().reject(from, ConnectFailure.FOUNDED_APART.text());
        }
        return isCompatible;
    }
}
