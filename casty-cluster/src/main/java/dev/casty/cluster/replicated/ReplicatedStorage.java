package dev.casty.cluster.replicated;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.hosting.StateJournal;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.StartupReadiness;
import dev.casty.cluster.replicated.coordination.ConfiguredFounders;
import dev.casty.cluster.replicated.coordination.EmbeddedAuthority;
import dev.casty.cluster.replicated.coordination.ExternalAuthority;
import dev.casty.cluster.replicated.coordination.FounderReplacer;
import dev.casty.cluster.replicated.eventual.EventualReplication;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.journal.GenerationJournal;
import dev.casty.cluster.replicated.journal.ReplicatedJournal;
import dev.casty.cluster.replicated.journal.StaleJournalCheck;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.keys.KeyQueries;
import dev.casty.cluster.replicated.keys.KeyedStateCensus;
import dev.casty.cluster.replicated.keys.ReplicatedKeys;
import dev.casty.cluster.replicated.ownership.QuorumOwnership;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharding.ShardContext;
import dev.casty.cluster.sharding.ShardServices;
import dev.casty.cluster.sharding.ShardStorage;
import dev.casty.cluster.sharding.StorageHandover;
import dev.casty.cluster.sharding.StoragePeers;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the states of sharded actors as replicas in the nodes' own journals. Actors with {@code ONE} are available
 * immediately; the others once there is a coordination store, which with founders takes a call of {@link #bootstrap}.
 * Confined to the event loop unless stated otherwise.
 */
public final class ReplicatedStorage implements ShardStorage {
    private final ShardContext context;
    private final GenerationJournal journal;
    private final ShardServices services;
    private final boolean hasJournal;
    private final MemoryReplicaMonitor memoryReplicas;
    private final ReplicaStore replicaStore;
    private final VersionStore versions;

    /** Exists even with an external authority, because it also recognizes the peers of a cluster that has founders. */
    private final EmbeddedAuthority embeddedAuthority;

    private final StaleJournalCheck.CoordinationStore coordination;
    private final StaleJournalCheck staleCheck;
    private final QuorumReplication quorums;
    private final EventualReplication eventual;
    private final ReplicaNetwork network;
    private final KeyQueries keyQueries;
    private volatile @Nullable QuorumOwnership ownership;
    private volatile @Nullable FounderReplacer replacer;

    /**
     * Creates the components. Blocks while it recovers their state from the journal.
     *
     * @param privateJournal the node's journal, or null to keep the replicas in memory
     * @param authority the external coordination store, or null if the founders run it
     */
    @SuppressWarnings("this-escape") // no actor starts before the node does
    public ReplicatedStorage(
            ShardContext context, @Nullable OpenJournal privateJournal, @Nullable Authority authority) {
        this.context = context;
        var loop = context.loop();
        var transport = context.transport();
        var name = context.self().address().toString();

        // Local storage.
        hasJournal = privateJournal != null;
        memoryReplicas = new MemoryReplicaMonitor(name, loop, this::holds);
        var storage = privateJournal == null ? new MemoryJournal().open() : privateJournal;
        long storageId = StorageId.readOrCreate(storage, context.random());
        journal = new GenerationJournal(storage, loop);
        services = new ShardServices(
                context,
                this,
                storageId,
                privateJournal,
                storage,
                actors -> newActorJournal(actors, storage.wakesActors()));
        var storages = services.storages();
        replicaStore = new ReplicaStore(journal, loop, ShardedEntry::wakeMillis, this::beforeWrite);

        // Coordination.
        embeddedAuthority = new EmbeddedAuthority(context.self(), storageId, storages, transport, journal, hasJournal);
        if (authority == null) {
            ExternalAuthority.requireNone(journal, name);
            coordination = embeddedAuthority;
        } else {
            coordination =
                    new ExternalAuthority(authority, journal, loop, transport.identity(), context.random(), name);
        }
        staleCheck = new StaleJournalCheck(storageId, journal, loop, coordination, name);

        // Replication.
        versions = new VersionStore(journal, loop, this::beforeWrite);
        quorums = new QuorumReplication(services.coordinated(), replicaStore);
        eventual = new EventualReplication(
                storageId,
                context.routing(),
                context.roles(),
                storages,
                versions,
                services.actors(),
                services.activator());
        network = new ReplicaNetwork(context.links(), storages, embeddedAuthority, eventual, () -> ownership);
        keyQueries = new KeyQueries(context.routing(), storages, shard -> strategyOf(shard.consistency()));
        if (authority != null) {
            createOwners(authority);
        }
    }

    /** Returns the replicas of a node, unless it uses a shared journal. */
    public static Optional<ReplicatedStorage> of(ShardServices services) {
        return services.storage() instanceof ReplicatedStorage replicas ? Optional.of(replicas) : Optional.empty();
    }

    private void beforeWrite(String key, long wakeMillis) {
        services.beforeStoring(key, wakeMillis);
        if (!hasJournal) {
            memoryReplicas.onWrite(key);
        }
    }

    /** Every member holds replicas with {@code ONE}, whether or not it has a journal. */
    private CompletionStage<Boolean> holds(Shard shard) {
        return ownership()
                .filter(_ -> shard.consistency() != Consistency.ONE)
                .map(each -> each.holds(shard))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
    }

    private StateJournal newActorJournal(ShardServices actors, boolean wakesActors) {
        return new ReplicatedJournal(
                name -> name.consistency() == Consistency.ONE ? eventual : quorums,
                actors,
                context.loop(),
                wakesActors,
                context.closing());
    }

    private OwnershipService createOwners(Authority authority) {
        var registers = new RegisterClient(authority, context.loop());
        var created = new QuorumOwnership(services.ownershipContext(registers), replicaStore, journal, network);
        ownership = created;
        return services.createOwners(created);
    }

    // ---- lifecycle

    @Override
    public void start(Consumer<Runnable> whenPermitted) {
        staleCheck.start();
        var owners = services.owners();
        if (coordination instanceof ExternalAuthority external && owners != null) {
            whenPermitted.accept(() -> external.verify(() -> startOwning(owners)));
            services.startReadinessCheck(StartupReadiness.withoutFounders(owners));
        }
    }

    private void startOwning(OwnershipService owners) {
        staleCheck.whenDecided(isCurrent -> {
            if (isCurrent) {
                services.startOwning(owners);
            } else {
                owners.startWithoutOwning();
                network.markStale();
                context.view().others().forEach(services.network()::announce);
            }
        });
    }

    /** See {@link EmbeddedAuthority#whenFoundersAreNeeded}. */
    public void whenFoundersAreNeeded(Runnable task) {
        embeddedAuthority.whenFoundersAreNeeded(task);
    }

    /** Lets this node own shards once these founders have met. Blocks on the journal. Call it once, on any thread. */
    public void bootstrap(ConfiguredFounders founders) {
        var settings = context.settings();
        var registers = embeddedAuthority.startProposer(context.random(), settings.leaseNanos());
        var owners = createOwners(registers);
        startOwning(owners);
        embeddedAuthority.bootstrap(founders.addresses(), agreed -> {
            registers.adopt(VoterConfig.of(agreed));
            owners.roster().bootstrapped(agreed);
        });
        var created = new FounderReplacer(
                services.storageId(),
                founders,
                embeddedAuthority,
                services.storages(),
                owners.roster(),
                context.loop(),
                settings.replaceAfterNanos());
        var readiness = new StartupReadiness(owners, created::isNextCandidate, created::hasMajority);
        context.loop().execute(() -> {
            replacer = created;
            created.start();
            embeddedAuthority.whenVotersLearned(readiness::update);
            services.startReadinessCheck(readiness);
        });
    }

    @Override
    public void stop() {
        coordination.stop();
        replacer().ifPresent(FounderReplacer::stop);
    }

    // ---- states

    @Override
    public boolean sharesJournal() {
        return false;
    }

    @Override
    public boolean hasJournal() {
        return hasJournal;
    }

    @Override
    public HostingStrategy strategyOf(Consistency level) {
        return level == Consistency.ONE ? eventual : services.coordinated();
    }

    @Override
    public OpenJournal journal() {
        return journal;
    }

    @Override
    public @Nullable String actorKeyOf(String journalKey) {
        for (var prefix : List.of(OfflineReplica.PREFIX, VersionStore.PREFIX)) {
            if (journalKey.startsWith(prefix)) {
                return journalKey.substring(prefix.length());
            }
        }
        return null;
    }

    @Override
    public StoredKeys storedKeys(KeyType<?> key, ShardedName scope, Platform platform) {
        return new ReplicatedKeys(key, scope, keyQueries, new BlockingReads(platform, keyQueries.timeLimit()));
    }

    @Override
    public Stream<Shard> storedShards() {
        return Stream.concat(
                replicaStore.shards().stream().filter(each -> replicaStore.size(each) > 0), versions.shards());
    }

    /** Returns a census of the keyed states in this node's replicas. */
    public KeyedStateCensus census() {
        return new KeyedStateCensus(
                this::storedShards,
                (shard, first) -> shard.consistency() == Consistency.ONE
                        ? versions.keysFrom(shard, first)
                        : replicaStore.keysFrom(shard, first),
                services.actors().journal(),
                context.factory(),
                context.loop());
    }

    @Override
    public void findSingletonShards(Consumer<Shard> found) {
        replicaStore.shards().stream()
                .filter(Shard::isForSingletons)
                .sorted()
                .toList()
                .forEach(found);
    }

    @Override
    public Optional<String> journalProblem() {
        return staleCheck.problem();
    }

    /** See {@link StaleJournalCheck#isCurrent}. */
    public boolean isJournalCurrent() {
        return staleCheck.isCurrent();
    }

    @Override
    public List<ServiceGap> warnings() {
        return Stream.of(
                        memoryReplicas.warning(),
                        ownership().flatMap(QuorumOwnership::zoneWarning),
                        replacer().flatMap(FounderReplacer::zoneWarning))
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public CompletableFuture<String> prepareScrub() {
        return ownership().map(QuorumOwnership::prepareScrub).orElseGet(() -> CompletableFuture.completedFuture(""));
    }

    // ---- founders

    @Override
    public boolean hasFounders() {
        return coordination == embeddedAuthority;
    }

    @Override
    public String unavailableReason() {
        return embeddedAuthority.unavailableReason();
    }

    /** See {@link EmbeddedAuthority#remembersOnlyFounders}. */
    public boolean remembersOnlyFounders() {
        return embeddedAuthority.remembersOnlyFounders();
    }

    /** Returns the current or last addresses of the founders, or an empty list before they have met. */
    public List<String> founders() {
        var storages = services.storages();
        return embeddedAuthority.voters().voters().stream()
                .map(each -> each == services.storageId() ? storages.ownName() : storages.nameOf(each))
                .toList();
    }

    // ---- components: thread-safe to get

    @Override
    public ShardServices services() {
        return services;
    }

    @Override
    public StoragePeers peers() {
        return network;
    }

    @Override
    public StorageHandover handover() {
        return new ReplicaHandover(this::replacer, replicaStore, eventual);
    }

    /** Returns the replacement of founders, which exists only once they are known. Thread-safe. */
    public Optional<FounderReplacer> replacer() {
        return Optional.ofNullable(replacer);
    }

    /** Returns the replicas' side of shard ownership, once there is a coordination store. */
    public Optional<QuorumOwnership> ownership() {
        return Optional.ofNullable(ownership);
    }
}
