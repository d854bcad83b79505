package dev.casty.testkit;

import dev.casty.LimitOverride;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.node.WireTypes;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import dev.casty.testkit.network.SimulatedNetwork;
import dev.casty.testkit.run.SimulationRun;
import dev.casty.testkit.scheduler.SimulatedProcess;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.scheduler.VirtualClock;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Configures, creates and restarts the nodes of a simulated cluster, and connects them to its network. */
final class SimulatedNodes {
    private static final Duration REPLACE_AFTER = Duration.ofSeconds(30);
    /** Shorter than the default, because simulating a day would take a minute. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);

    private final SimulationRun run;
    private final SimulationScheduler scheduler;
    private final VirtualClock clock;
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final ClusterStorage storage;
    private final NodeAddress[] founders;
    private final List<DefaultClusterSystem> nodes = new ArrayList<>();
    private final List<SimulatedNetwork.Port> ports = new ArrayList<>();
    private final Map<Integer, MutableProvider> provisions = new HashMap<>();
    private final Map<String, LimitOverride> limits = new TreeMap<>();
    private final Map<String, Cron> schedules = new TreeMap<>();
    private final Map<String, Integer> poolSizes = new TreeMap<>();
    private final ScheduleSelection startedSchedules = new ScheduleSelection();
    private final Map<Integer, Set<String>> roles = new HashMap<>();
    private OptionalLong memoryBudget = OptionalLong.empty();
    private final Map<Integer, Release> releases = new HashMap<>();

    private final Map<Integer, String> zones = new HashMap<>();
    private final Set<Integer> withoutJournal = new HashSet<>();
    private boolean namesFounders = true;
    private Supplier<ClusterConfig.Builder> preset = () -> ClusterConfig.lan().replaceAfter(REPLACE_AFTER);

    /** Caches the type index of each class loader for all runs. */
    private static final class Types {
        /** The references are soft, because an index refers to its loader. */
        private static final Map<ClassLoader, SoftReference<TypeIndex>> BY_LOADER = new WeakHashMap<>();

        private Types() {}

        /** A node that is started with another context class loader runs that loader's release of the application. */
        static synchronized TypeIndex current() {
            var loader = Thread.currentThread().getContextClassLoader();
            var cached = BY_LOADER.get(loader);
            var types = cached == null ? null : cached.get();
            if (types == null) {
                types = WireTypes.load();
                BY_LOADER.put(loader, new SoftReference<>(types));
            }
            return types;
        }
    }

    SimulatedNodes(
            SimulationRun run,
            VirtualClock clock,
            SplittableRandom random,
            SimulatedNetwork network,
            ClusterStorage storage,
            int initialSize) {
        this.run = run;
        scheduler = Objects.requireNonNull(run.scheduler(), "scheduler");
        this.clock = clock;
        this.random = random;
        this.network = network;
        this.storage = storage;
        founders = IntStream.range(0, Math.min(initialSize, ClusterConfig.MAX_FOUNDERS))
                .mapToObj(SimulatedNetwork::addressOf)
                .toArray(NodeAddress[]::new);
    }

    /** Sets the timeouts and limits of the nodes that are created from now on. */
    void usePreset(Supplier<ClusterConfig.Builder> next) {
        preset = next;
    }

    /** Sets the zone of a node, from its next start on. */
    void setZone(int number, String zone) {
        zones.put(number, zone);
    }

    /** Sets the roles of a node, from its next start on. A client has none. */
    void setRoles(int number, Set<String> names) {
        roles.put(number, Set.copyOf(names));
    }

    /** Runs a node without a journal, from its next start on. */
    void omitJournal(int number) {
        withoutJournal.add(number);
    }

    /** Makes the nodes that are created from now on list the initial founders only as their seeds. */
    void useSeedsAsFounders() {
        namesFounders = false;
    }

    int size() {
        return nodes.size();
    }

    DefaultClusterSystem get(int number) {
        return nodes.get(number);
    }

    SimulatedNetwork.Port port(int number) {
        return ports.get(number);
    }

    MutableProvider provisionsOf(int number) {
        return provisions.computeIfAbsent(number, _ -> new MutableProvider());
    }

    void overrideLimit(LimitOverride override) {
        limits.put(override.name(), override);
        nodes.forEach(each -> each.overrideLimit(override));
    }

    void startSchedules(List<String> names) {
        startedSchedules.add(
                names,
                IntStream.range(0, size())
                        .filter(each -> port(each).isOpen())
                        .<ScheduleSelection.Starter>mapToObj(each -> get(each)::startSchedules)
                        .toList());
    }

    void overrideSchedule(String name, Cron cron) {
        schedules.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(cron, "cron"));
        nodes.forEach(each -> each.overrideSchedule(name, cron));
    }

    void overridePoolSize(String name, int size) {
        poolSizes.put(name, SystemConfig.checkPoolSize(name, size));
        nodes.forEach(each -> each.overridePoolSize(name, size));
    }

    void overrideMemoryBudget(long bytes) {
        memoryBudget = OptionalLong.of(SystemConfig.checkMemoryBudget(bytes));
        nodes.forEach(each -> each.overrideMemoryBudget(bytes));
    }

    /** Returns whether every node knows the journals of all nodes. */
    boolean haveFormedCluster() {
        return nodes.stream().allMatch(each -> each.node().rosterSize() == nodes.size());
    }

    /** Adds a node that has the founders as its seeds, without starting it. */
    void addUnstarted() {
        storage.addDisk();
        nodes.add(create(nodes.size(), founders));
    }

    /** Adds and starts a node, and returns its number. */
    int add() {
        int number = nodes.size();
        storage.addDisk();
        nodes.add(start(number));
        return number;
    }

    void restart(int number) {
        var release = releases.get(number);
        nodes.set(number, release == null ? start(number) : release.call(() -> start(number)));
    }

    void setRelease(int number, Release release) {
        releases.put(number, release);
    }

    void killAll() {
        nodes.forEach(DefaultClusterSystem::kill);
    }

    private DefaultClusterSystem start(int number) {
        var running = ports.stream()
                .filter(SimulatedNetwork.Port::isOpen)
                .map(SimulatedNetwork.Port::address)
                .toArray(NodeAddress[]::new);
        var node = create(number, running);
        node.join();
        startedSchedules.startIn(node::startSchedules);
        return node;
    }

    private ClusterConfig.Builder configure(int number, NodeAddress[] seeds) {
        var config = preset.get().port(0).forgetAfter(FORGET_AFTER).provide(provisionsOf(number));
        if (namesFounders) {
            // With a database, nodes discover each other through the authority.
            config.seeds(storage.hasDatabase() ? new NodeAddress[0] : seeds).founders(founders);
        } else {
            config.seeds(founders);
        }
        var own = roles.getOrDefault(number, Set.of(ActorType.MAIN_ROLE));
        if (own.isEmpty()) {
            config.client();
        } else {
            config.roles(own.toArray(String[]::new));
        }
        if (!withoutJournal.contains(number)
                && (own.contains(ActorType.MAIN_ROLE) || storage.journalOf(number) instanceof SharedJournal)) {
            config.journal(storage.journalOf(number));
        }
        Optional.ofNullable(zones.get(number)).ifPresent(config::zone);
        limits.values().forEach(config::limit);
        schedules.forEach(config::schedule);
        poolSizes.forEach(config::poolSize);
        memoryBudget.ifPresent(config::memoryBudget);
        storage.openAuthority(number).ifPresent(config::authority);
        return config;
    }

    private DefaultClusterSystem create(int number, NodeAddress[] seeds) {
        var config = configure(number, seeds);
        var port = network.open(number);
        if (number < ports.size()) {
            ports.set(number, port);
        } else {
            ports.add(port);
        }
        var platform = new SimulatedProcess(scheduler).platform(clock, random.split());
        var node = storage.disk(number)
                .withoutLatency(() -> new DefaultClusterSystem(
                        config.build(), port, platform, Types.current(), run.traceListeners("@node-" + number)));
        node.node().keepTargets();
        node.node().acceptAnyApplication();
        return node;
    }
}
