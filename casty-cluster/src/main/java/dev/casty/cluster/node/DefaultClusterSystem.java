package dev.casty.cluster.node;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.Cancellable;
import dev.casty.Events;
import dev.casty.Health;
import dev.casty.LimitOverride;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.IncompleteHandoverException;
import dev.casty.cluster.Member;
import dev.casty.cluster.MemberEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.replicated.coordination.ConfiguredFounders;
import dev.casty.cluster.replicated.coordination.FounderReplacer;
import dev.casty.cluster.routing.ClusteredTarget;
import dev.casty.cluster.routing.RemoteTarget;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.netty.NettyTransport;
import dev.casty.inspect.Inspector;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.HealthChecks;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.durable.inspection.CastyVersion;
import dev.casty.runtime.durable.schedule.DeclaredSchedules;
import dev.casty.runtime.durable.spec.DependencyCheck;
import dev.casty.runtime.durable.spec.StorageSupport;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import dev.casty.spi.EventSource;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyType;
import dev.casty.spi.KeyedSystem;
import dev.casty.spi.PoolSystem;
import dev.casty.spi.PoolType;
import dev.casty.spi.QuerySource;
import dev.casty.spi.Target;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.stream.Projections;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.SystemListener;
import dev.casty.transaction.TransactionBuilder;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The implementation of {@link ClusterSystem}, which creates a {@link ClusterNode} from the configuration and joins it. */
public final class DefaultClusterSystem implements ClusterSystem, KeyedSystem, PoolSystem, EventSource, HealthChecks {
    /** How long to wait for the members' actor constructors. A member that has just failed never sends them. */
    private static final int COMPATIBILITY_WAIT_PERIODS = 5;

    private static final long POLL_NANOS = 2_000_000;

    private final ClusterConfig config;
    private final MemberEventPublisher events;
    private final ClusterNode node;
    private final NodeComponents wiring;
    private final NodeHealth health;
    private final RoleCoverage roles;

    /** A simulation starts its schedules itself. */
    private final boolean startsSchedules;

    private final DefaultFounders defaultFounders;
    private final ScopeValidator scopes;
    private final ClusterKeyedActors keyed;
    private final KeyedScopeCheck keyedScope;
    private final FutureTask<Boolean> shutdown = new FutureTask<>(this::leave, true);
    /** Whether {@link #closeSafely} has completed the handover. */
    private volatile boolean hasLeft;

    /** Creates a node that has yet to {@link #join}. */
    public DefaultClusterSystem(ClusterConfig config, Transport transport, Platform platform, TypeIndex types) {
        this(config, transport, platform, types, List.of());
    }

    /** Creates a node with listeners that has yet to {@link #join}. */
    public DefaultClusterSystem(
            ClusterConfig config,
            Transport transport,
            Platform platform,
            TypeIndex types,
            List<SystemListener> listeners) {
        this(config, transport, platform, types, listeners, false);
    }

    @SuppressWarnings("this-escape") // nothing calls back before the constructor has returned
    private DefaultClusterSystem(
            ClusterConfig config,
            Transport transport,
            Platform platform,
            TypeIndex types,
            List<SystemListener> listeners,
            boolean holdsBackgroundWork) {
        this.config = config;
        startsSchedules = platform.isProduction();
        events = new MemberEventPublisher(platform.callbacks(), transport.loop()::nanoTime);
        var journal = config.journal() == null ? null : new JournalOpener(config.journal());
        var name = transport.address().toString();
        try {
            var local = new SystemConfig(
                    name,
                    config.askTimeout(),
                    journal,
                    listeners,
                    config.provisions(),
                    holdsBackgroundWork,
                    config.shutdownTimeout(),
                    config.limits(),
                    config.memoryBudget(),
                    config.schedules(),
                    config.poolSizes());
            wiring = new NodeComponents(this, config, local, transport, platform, types, events::publish);
            node = new ClusterNode(wiring);
        } catch (RuntimeException | Error e) {
            if (journal != null) {
                journal.closeAfter(e);
            }
            throw e;
        }
        wiring.local.setBackupPeers(new NodeBackups(wiring, new MessageLimits(config.maxMessageBytes())));
        defaultFounders = new DefaultFounders(config, node, platform.callbacks());
        scopes = new ScopeValidator(node, defaultFounders, isDevelopment(config));
        keyed = new ClusterKeyedActors(wiring, scopes, config.keyedScope(), platform);
        keyedScope =
                new KeyedScopeCheck(wiring, config.keyedScope(), scopes.effective(config.keyedScope()), types, keyed);
        roles = new RoleCoverage(wiring.roles, types, platform.clock());
        health = new NodeHealth(node, DefaultFounders.of(config), keyedScope::reasons, roles);
    }

    /** Starts a node with the real network, threads and clock. */
    public static ClusterSystem start(
            ClusterConfig config, List<SystemListener> listeners, boolean holdsBackgroundWork) {
        var bind = new NodeAddress(config.bindHost(), config.port());
        var security = NodeSecurity.of(config);
        var settings = security.transportSettings(config);
        CastyVersion.log();
        var types = WireTypes.load();
        DependencyCheck.check(bind.toString(), config.provisions(), config.roles()::contains);
        if (config.roles().contains(ActorType.MAIN_ROLE)) {
            checkStorage(bind.toString(), config);
        }
        var transport = NettyTransport.bind(settings);
        var platform = Platform.production(transport.address().toString(), config.workers());
        DefaultClusterSystem started;
        try {
            started = new DefaultClusterSystem(config, transport, platform, types, listeners, holdsBackgroundWork);
        } catch (RuntimeException | Error e) {
            // For example, the journal can't be opened. The running threads would keep the JVM alive.
            platform.shutdown();
            transport.close();
            throw e;
        }
        started.join(security);
        return started;
    }

    private static void checkStorage(String name, ClusterConfig config) {
        if (config.journal() == null) {
            new DeclaredSchedules(TypeIndex.withSchedules(), config.schedules()).requireNone(name);
            DependencyCheck.logStorageProblems(name, StorageSupport.REPLICAS);
        } else if (!(config.journal() instanceof SharedJournal)) {
            DependencyCheck.checkStorage(name, config.provisions(), StorageSupport.REPLICAS);
        }
    }

    /** Starts the node and waits until it has joined a cluster or is its first node. Stops the node on failure. */
    public void join() {
        join(NodeSecurity.EXPLICIT);
    }

    private void join(NodeSecurity security) {
        wiring.match.setJoining(true);
        try {
            keyedScope.start();
            startAndJoin(security);
        } catch (RuntimeException | Error e) {
            if (!wiring.isClosing()) {
                node.kill();
            }
            throw e;
        }
        requireCompatiblePeers();
        wiring.match.setJoining(false);
        keyedScope.awaitResult();
        try {
            if (startsSchedules) {
                startSchedules(_ -> true);
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        health.onJoined();
    }

    /** Starts the selected schedules if this node has the role {@code main}, and returns the names of all. */
    public List<String> startSchedules(Predicate<String> selected) {
        return node.local().startSchedules(selected.and(_ -> wiring.roles.isMain()));
    }

    /** Leaves again gracefully if this application version can't run the actors of the other members. */
    private void requireCompatiblePeers() {
        var local = node.local();
        long deadline = local.nanoTime()
                + COMPATIBILITY_WAIT_PERIODS * config.protocolPeriod().toNanos();
        node.requireNoRefusedPeer();
        while (!wiring.match.hasHeardFrom(wiring.view.others()) && local.nanoTime() - deadline < 0) {
            local.park(POLL_NANOS);
            node.requireNoRefusedPeer();
        }
        wiring.match.incompatibility().ifPresent(text -> {
            close();
            throw new IllegalStateException(address() + " leaves the cluster again, because " + text);
        });
    }

    private void startAndJoin(NodeSecurity security) {

        if (node.mode().hasFounders()) {
            node.replicas().whenFoundersAreNeeded(defaultFounders::bootstrap);
            node.start(config.seeds());
            if (!wiring.roles.isMain() && defaultFounders.lacksJournal()) {
                throw new IllegalStateException(
                        address() + " lacks the role main, but would be a founder, because it is"
                                + " one of the seeds: remove it from the seeds of all nodes, or name the founders");
            }
            if (!config.founders().isEmpty()) {
                node.replicas().bootstrap(new ConfiguredFounders(config.founders(), true));
            }
        } else {
            var seeds = Stream.concat(config.seeds().stream(), node.findNodes().stream());
            requireOwnJournal();
            security.publish(node.mode(), address(), wiring.loop);
            node.start(seeds.distinct().toList());
        }
        new JoinWait(node, config).await();
        node.recordClusterId();
        requireOwnJournal();
        if (wiring.roles.isMain()) {
            node.local().startReadModels();
        }
    }

    private void requireOwnJournal() {
        wiring.discovery.foreignJournal().ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
    }

    /** Returns whether the node is unreachable from other machines and has neither founders nor several seeds. */
    private static boolean isDevelopment(ClusterConfig config) {
        return config.tls() == null
                && !config.insecure()
                && config.advertisedHost() == null
                && config.founders().isEmpty()
                && config.seeds().size() < DefaultFounders.MIN_SEEDS;
    }

    /** Stops immediately without notifying any peer, as if the process were killed. */
    public void kill() {
        node.kill();
    }

    /** Closes without a handover, for when all nodes stop together. */
    public void closeWithOthers() {
        health.onLeaving();
        node.closeWithOthers();
    }

    /** Returns the underlying node, for tests and the development cluster. */
    public ClusterNode node() {
        return node;
    }

    /** Replaces the numbers of a limit on a running node, for simulations. */
    public void overrideLimit(LimitOverride override) {
        node.local().overrideLimit(override);
    }

    /** Replaces the times of a schedule on a running node, for simulations. */
    public void overrideSchedule(String name, Cron cron) {
        node.local().overrideSchedule(name, cron);
    }

    /** Replaces the size of a pool on a running node, for simulations. */
    public void overridePoolSize(String name, int size) {
        node.local().overridePoolSize(name, size);
    }

    /** Replaces the memory budget of a running node, for simulations. */
    public void overrideMemoryBudget(long bytes) {
        node.local().overrideMemoryBudget(bytes);
    }

    @Override
    public String nodeId() {
        return node.id();
    }

    @Override
    public NodeAddress address() {
        return node.self().address();
    }

    @Override
    public List<Member> members() {
        return node.members().stream()
                .map(each -> new Member(each.address().toString(), each.address()))
                .toList();
    }

    @Override
    public Set<String> rolesOf(Member member) {
        return Optional.ofNullable(wiring.view.liveAt(
                        Objects.requireNonNull(member, "member").address()))
                .flatMap(wiring.roles::of)
                .orElse(Set.of());
    }

    @Override
    public Target poolTarget(PoolType<?> pool) {
        return node.local().poolTarget(pool);
    }

    @Override
    public boolean replaceFounders() {
        return node.replaceFounders(FounderReplacer::replaceAbsent);
    }

    @Override
    public boolean replaceFounders(int number) {
        if (number < 1 || number > ClusterConfig.MAX_FOUNDERS) {
            throw new IllegalArgumentException("the number of founders must be between 1 and "
                    + ClusterConfig.MAX_FOUNDERS + ", but was " + number);
        }
        return node.replaceFounders((replacer, done) -> replacer.replaceAbsent(number, done));
    }

    @Override
    public Cancellable onMemberEvent(Consumer<? super MemberEvent> subscriber) {
        return events.subscribe(subscriber);
    }

    @Override
    public String name() {
        return node.local().name();
    }

    @Override
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        var scoped = scopes.withImpliedScope(Objects.requireNonNull(spec, "spec"));
        if (scoped.scope() == null) {
            if (spec.durable()) {
                wiring.sharding.scopes().beforeLocalSpawn("/" + name);
            }
            return node.local().actor(name, spec);
        }
        node.local().checkName(name);
        var validated = scopes.validate(name, scoped);
        keyedScope.onSpawn(validated);
        return wiring.targets.actor(name, validated);
    }

    @Override
    public <R extends ActorRef> R actor(ActorSpec<R> spec) {
        if (Objects.requireNonNull(spec, "spec").scope() != null) {
            throw new IllegalArgumentException(
                    "a clustered actor must have a name: spawn " + spec.type().name() + " with actor(name, spec)");
        }
        return node.local().actor(spec);
    }

    @Override
    public void stop(ActorRef ref) {
        switch (GeneratedRef.of(ref).target()) {
            case ClusteredTarget named -> named.stop();
            case RemoteTarget remote -> remote.stop();
            default -> node.local().stop(ref);
        }
    }

    @Override
    public InstantSource clock() {
        return node.local().clock();
    }

    @Override
    public Flow.Publisher<Emitted<Object>> eventsOf(GeneratedRef emitter, EventPosition after) {
        return node.local().eventsOf(emitter, after);
    }

    @Override
    public QuerySource queries() {
        return node.local().queries();
    }

    @Override
    public Projections projections() {
        return node.local().projections();
    }

    @Override
    public TransactionBuilder transaction(Collection<? extends ActorRef> participants) {
        return node.local().transaction(participants);
    }

    @Override
    public Events events() {
        return node.local().events();
    }

    @Override
    public void startBackgroundWork() {
        wiring.sharding.hold().release();
        node.local().startBackgroundWork();
    }

    @Override
    public Cancellable listen(SystemListener listener) {
        return node.local().listen(listener);
    }

    @Override
    public List<Figure> figures() {
        return Stream.concat(ClusterMetrics.of(wiring, node.founders()).stream(), roles.figures().stream())
                .toList();
    }

    @Override
    public Inspector inspector() {
        return new NodeInspector(wiring, node.local().inspector(), events);
    }

    @Override
    public Health health() {
        return health.health();
    }

    @Override
    public Cancellable addHealthCheck(Supplier<List<Health.Reason>> check) {
        return node.local().addHealthCheck(check);
    }

    /** A second call waits for the first, because leaving again would wait for nodes that have already moved on. */
    @Override
    public void close() {
        shutdown.run();
        try {
            shutdown.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the node could not be closed: " + e.getCause(), e.getCause());
        }
    }

    @Override
    public void closeSafely() {
        if (!wiring.isClosing()) {
            node.leave().requireEnoughNodes();
            health.onLeaving();
            node.leave().runSafely();
            hasLeft = true;
        }
        close();
        node.leave().problem().ifPresent(text -> {
            throw new IncompleteHandoverException(text); // close() has stopped the node
        });
    }

    private void leave() {
        health.onLeaving();
        if (!hasLeft) {
            node.leave().run();
        }
        node.closeWithOthers();
    }

    @Override
    public String toString() {
        return "ClusterSystem(" + nodeId() + ")";
    }

    // ---- keyed actors

    @Override
    public Target keyedTarget(KeyType<?> key, String name) {
        return keyed.keyedTarget(key, name);
    }

    @Override
    public boolean hasState(KeyType<?> key, String name) {
        return keyed.hasState(key, name);
    }

    @Override
    public Stream<String> namesWithState(KeyType<?> key) {
        return keyed.namesWithState(key);
    }
}
