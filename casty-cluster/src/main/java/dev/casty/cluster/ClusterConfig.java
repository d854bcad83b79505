package dev.casty.cluster;

import dev.casty.LimitOverride;
import dev.casty.Provider;
import dev.casty.Provisions;
import dev.casty.cluster.authority.Authority;
import dev.casty.journal.Journal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The immutable configuration of a cluster node. Start from the preset {@link #local}, {@link #lan} or {@link #wan},
 * and override individual settings. The defaults below are those of {@code lan}.
 *
 * @since 0.1.0
 */
public final class ClusterConfig {
    /** The maximum number of founders. */
    public static final int MAX_FOUNDERS = 5;

    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_FANOUT = 16;
    private static final int MAX_MULTIPLIER = 100;
    private static final int MAX_ROLES = 100;
    private static final int MAX_REPLICAS = 7;
    private static final int MIN_MESSAGE_BYTES = 1024;
    private static final int MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

    private final String clusterId;
    private final String bindHost;
    private final @Nullable String advertisedHost;
    private final int port;
    private final List<NodeAddress> seeds;
    private final Duration joinTimeout;
    private final @Nullable Journal journal;
    private final Duration askTimeout;
    private final Duration protocolPeriod;
    private final Duration pingTimeout;
    private final int fanout;
    private final int suspicionMultiplier;
    private final Duration forgetAfter;
    private final int maxMessageBytes;
    private final List<NodeAddress> founders;
    private final Duration lease;
    private final Duration quorumTimeout;
    private final Duration replaceAfter;
    private final @Nullable ClusterTls tls;
    private final boolean insecure;
    private final int advertisedPort;
    private final Duration leaveTimeout;
    private final @Nullable Authority authority;
    private final Provisions provisions;
    private final int workers;
    private final Duration shutdownTimeout;
    private final OptionalLong memoryBudget;
    private final ClusterScope keyedScope;
    private final @Nullable String zone;
    private final List<LimitOverride> limits;
    private final Set<String> roles;
    private final Map<String, Cron> schedules;
    private final Map<String, Integer> poolSizes;

    private ClusterConfig(Builder builder) {
        clusterId = builder.clusterId;
        bindHost = builder.bindHost;
        advertisedHost = builder.advertisedHost;
        port = builder.port;
        seeds = builder.seeds;
        joinTimeout = positive("joinTimeout", builder.joinTimeout);
        journal = builder.journal;
        askTimeout = positive("askTimeout", builder.askTimeout);
        protocolPeriod = positive("protocolPeriod", builder.protocolPeriod);
        pingTimeout = positive("pingTimeout", builder.pingTimeout);
        fanout = between("fanout", builder.fanout, 1, MAX_FANOUT);
        suspicionMultiplier = between("suspicionMultiplier", builder.suspicionMultiplier, 1, MAX_MULTIPLIER);
        forgetAfter = positive("forgetAfter", builder.forgetAfter);
        maxMessageBytes = between("maxMessageBytes", builder.maxMessageBytes, MIN_MESSAGE_BYTES, MAX_MESSAGE_BYTES);
        founders = builder.founders;
        lease = positive("lease", builder.lease);
        quorumTimeout = positive("quorumTimeout", builder.quorumTimeout);
        replaceAfter = positive("replaceAfter", builder.replaceAfter);
        tls = builder.tls;
        insecure = builder.insecure;
        advertisedPort = builder.advertisedPort;
        leaveTimeout = positive("leaveTimeout", builder.leaveTimeout);
        authority = builder.authority;
        provisions = builder.provisions;
        workers = builder.workers;
        shutdownTimeout = builder.shutdownTimeout;
        memoryBudget = builder.memoryBudget;
        keyedScope = builder.keyedScope;
        zone = builder.zone;
        limits = List.copyOf(builder.limits.values());
        roles = builder.roles;
        schedules = Collections.unmodifiableMap(new TreeMap<>(builder.schedules));
        poolSizes = Collections.unmodifiableMap(new TreeMap<>(builder.poolSizes));

        if (clusterId.isBlank()) {
            throw new IllegalArgumentException("clusterId must not be blank");
        }
        if (pingTimeout.compareTo(protocolPeriod) >= 0) {
            throw new IllegalArgumentException(
                    "pingTimeout must be shorter than protocolPeriod, to leave time for indirect probes, but they were "
                            + pingTimeout + " and " + protocolPeriod);
        }
        checkFounders(founders, addressOf(bindHost, port, advertisedHost, advertisedPort), journal);
    }

    /**
     * Returns the name of the cluster; {@code "casty"} by default. Nodes of another cluster are rejected. Two clusters
     * on one network need different names, or a wrong seed would merge them. A shared journal records the id, and
     * rejects nodes with a different id; see {@link ClusterSystem#renameCluster}.
     */
    public String clusterId() {
        return clusterId;
    }

    /** Returns the local address that the node listens on; {@code "127.0.0.1"} by default. */
    public String bindHost() {
        return bindHost;
    }

    /**
     * Returns the host that peers connect to, if it differs from {@code bindHost}, as behind a NAT or in a container.
     * If the node binds to {@code "0.0.0.0"}, it defaults to the address that reaches the shared journal, and is
     * required if there is none.
     */
    public @Nullable String advertisedHost() {
        return advertisedHost;
    }

    /**
     * Returns the port that the node listens on; 7100 by default. With 0, the operating system chooses a port, so the
     * node can't be named in a seed list in advance.
     */
    public int port() {
        return port;
    }

    /**
     * Returns the nodes to contact in order to join, preferably the same few on all nodes. Any member can admit the
     * node. If no seed is running, a node that is one of its own seeds starts the cluster, and the others join it. A
     * node without seeds also starts a cluster. Host names are resolved on every attempt, and may resolve to several
     * nodes. With an {@code authority} or a shared journal, nodes also discover each other there, and need no seeds.
     */
    public List<NodeAddress> seeds() {
        return seeds;
    }

    /**
     * Returns how long the node waits for a seed to admit it; 30 s by default. A node that is itself a seed continues
     * alone if the other seeds don't respond within this time, or after 6 protocol periods if they refuse connections.
     * If the timeout is too short, nodes that start together fail or form separate clusters.
     */
    public Duration joinTimeout() {
        return joinTimeout;
    }

    /**
     * Returns the journal that stores the state of durable actors, or null if there are no durable actors. If it is a
     * {@link dev.casty.journal.SharedJournal}, all nodes must use the same journal.
     */
    public @Nullable Journal journal() {
        return journal;
    }

    /** Returns the timeout of asks that don't specify one; 5 s by default. */
    public Duration askTimeout() {
        return askTimeout;
    }

    /**
     * Returns the interval between the failure detector's probes; 1 s by default. A shorter period detects failures
     * sooner, but causes more traffic.
     */
    public Duration protocolPeriod() {
        return protocolPeriod;
    }

    /**
     * Returns how long the node waits for the reply to a probe before it asks other nodes to probe indirectly; 500 ms
     * by default. Must be shorter than {@code protocolPeriod}. It should exceed the round-trip time and garbage
     * collection pauses, to avoid needless indirect probes.
     */
    public Duration pingTimeout() {
        return pingTimeout;
    }

    /**
     * Returns the number of nodes that are asked to probe indirectly, and the number that are notified of a new actor;
     * 1 to 16, 3 by default. A higher value tolerates more message loss, but causes more traffic.
     */
    public int fanout() {
        return fanout;
    }

    /**
     * Returns the factor that scales the suspicion timeout; 1 to 100, 5 by default. A suspect has this many protocol
     * periods, times the logarithm of the cluster size, to refute the suspicion. If the value is too low, paused nodes
     * are declared dead; if it is too high, the actors of a dead node are unavailable for longer.
     */
    public int suspicionMultiplier() {
        return suspicionMultiplier;
    }

    /**
     * Returns how long the cluster keeps trying to contact a dead node, so that a partition heals automatically; 24 h
     * by default. The two sides of a longer partition stay separate until they are given seeds again.
     */
    public Duration forgetAfter() {
        return forgetAfter;
    }

    /**
     * Returns the maximum size of a message between nodes, in bytes; 1 KiB to 64 MiB, 4 MiB by default. Must be the
     * same on all nodes. It doesn't limit replicated states. Large messages delay the messages queued after them.
     */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    /**
     * Returns the voting members, which decide by majority which node owns replicated state. List one to five, in the
     * same order on all nodes, each by any name that resolves to that node only. Defaults to the first five
     * {@code seeds}, if there are at least two. Without founders, actors can't use {@code QUORUM} or {@code ALL}; a
     * development node, which has neither TLS nor seeds, runs such actors with {@code ONE}. Three founders tolerate one
     * failure, and five tolerate two. Each founder needs a journal, and all must be present when the cluster first
     * starts. After that, other nodes with journals replace founders that are lost. Ignored if there is an
     * {@code authority} or a shared journal.
     */
    public List<NodeAddress> founders() {
        return founders;
    }

    /**
     * Returns how long a node keeps ownership of its actors without renewing its lease with the founders; 3 s by
     * default. Failover takes roughly this long, plus the time to detect the failure. A shorter lease speeds up
     * failover, but a node that pauses for longer than the lease, for example during garbage collection, loses its
     * actors.
     */
    public Duration lease() {
        return lease;
    }

    /**
     * Returns how long a write waits for replicas before the ask fails with a {@link QuorumUnavailableException}; 4 s
     * by default. If it is longer than {@code askTimeout}, the ask times out first; if it is too short, callers see
     * errors during a failover.
     */
    public Duration quorumTimeout() {
        return quorumTimeout;
    }

    /**
     * Returns how long a replica or founder may be unreachable before another node replaces it; 60 s by default. If it
     * is too short, state is copied on every restart; if it is too long, a second failure may leave no quorum.
     */
    public Duration replaceAfter() {
        return replaceAfter;
    }

    /**
     * Returns the files that nodes use to authenticate each other, or null. Without them, TLS is off on the loopback
     * address and with {@code insecure}. On any other address the node needs a shared journal: it then generates a key
     * pair, and accepts the peers whose identities are published in that journal.
     */
    public @Nullable ClusterTls tls() {
        return tls;
    }

    /**
     * Returns whether the node may run without TLS on an address other than loopback. Anyone who can reach the port can
     * then join the cluster, and read and modify all data.
     */
    public boolean insecure() {
        return insecure;
    }

    /** Returns the port that peers connect to; 0 by default, which means the same as {@code port}. */
    public int advertisedPort() {
        return advertisedPort;
    }

    /**
     * Returns how long a closing node waits for its actors to finish work in progress; 15 s by default. If it is too
     * short, work is aborted; if it is too long, a hung handler delays every restart. The grace period before the
     * process is killed, 30 s in Kubernetes, should be 15 s longer than this timeout.
     */
    public Duration leaveTimeout() {
        return leaveTimeout;
    }

    /**
     * Returns the coordination store in which the nodes agree on actor ownership. Must be the same for all nodes. Null
     * by default, in which case the {@code journal} takes this role if it is shared, and the {@code founders}
     * otherwise. The node does not close it.
     */
    public @Nullable Authority authority() {
        return authority;
    }

    /**
     * Returns the bindings for the {@code @Provided} parameters of actor constructors; empty by default. An actor uses
     * the bindings of the node that hosts it, so all nodes must provide the same types.
     */
    public Provisions provisions() {
        return provisions;
    }

    /** Returns the address that peers connect to. Its port is 0 if the operating system chooses the port. */
    public NodeAddress advertisedAddress() {
        return addressOf(bindHost, port, advertisedHost, advertisedPort);
    }

    /**
     * Returns the number of virtual threads that run this node's actors; by default, one per processor. See
     * {@link dev.casty.ActorSystem.Builder#workers}.
     */
    public int workers() {
        return workers;
    }

    /**
     * Returns how long the actors that remain after the node has left may take to stop; 10 s by default. See
     * {@link dev.casty.ActorSystem.Builder#shutdownTimeout}.
     */
    public Duration shutdownTimeout() {
        return shutdownTimeout;
    }

    /**
     * Returns the estimated heap, in bytes, that this node's keyed actors may take. It is empty by default, which
     * stands for a share of the heap. See {@link dev.casty.ActorSystem.Builder#memoryBudget}.
     */
    public OptionalLong memoryBudget() {
        return memoryBudget;
    }

    /**
     * Returns the scope of durable {@code @Keyed} actors; {@code ClusterScope.replicas(3)} by default. States are
     * stored under their scope, so it must be the same on all nodes and must not change. A shared journal ignores it.
     */
    public ClusterScope keyedScope() {
        return keyedScope;
    }

    /**
     * Returns the failure domain of this node, such as an availability zone or a rack; empty by default. Casty spreads
     * the replicas of each actor, and the founders that it chooses, over the zones that the nodes declare. With three
     * zones, actors with three replicas and {@code QUORUM} stay available when one zone is lost. Nodes without a zone
     * count as one more zone. A shared journal has no replicas, so it ignores zones.
     */
    public Optional<String> zone() {
        return Optional.ofNullable(zone);
    }

    /**
     * Returns the overrides of {@code @Limit} numbers on this node; none by default. They should be the same on all
     * nodes.
     */
    public List<LimitOverride> limits() {
        return limits;
    }

    /**
     * Returns the roles of this node, which decide what it hosts: only {@code "main"} by default, and none for a
     * {@linkplain Builder#client client}. The cluster places an actor only on a node with its class's
     * {@linkplain dev.casty.annotation.Actor#role role}. All stored state, founders and singletons are on the nodes
     * with {@code "main"}.
     */
    public Set<String> roles() {
        return roles;
    }

    /** Returns the overrides of schedules, by name. */
    public Map<String, Cron> schedules() {
        return schedules;
    }

    /** Returns the overrides of the sizes of pools, by name. */
    public Map<String, Integer> poolSizes() {
        return poolSizes;
    }

    @Override
    public String toString() {
        return "ClusterConfig[clusterId=" + clusterId + ", address=" + advertisedAddress() + ", seeds=" + seeds
                + ", founders=" + founders + ", roles=" + roles + "]";
    }

    private static NodeAddress addressOf(
            String bindHost, int port, @Nullable String advertisedHost, int advertisedPort) {
        return new NodeAddress(
                advertisedHost == null ? bindHost : advertisedHost, advertisedPort == 0 ? port : advertisedPort);
    }

    private static void checkFounders(List<NodeAddress> founders, NodeAddress self, @Nullable Journal journal) {
        if (founders.size() > MAX_FOUNDERS || Set.copyOf(founders).size() < founders.size()) {
            throw new IllegalArgumentException(
                    "founders must be at most " + MAX_FOUNDERS + " distinct addresses, but was " + founders);
        }
        if (founders.contains(self) && journal == null) {
            throw new IllegalArgumentException(
                    self + " is a founder, so it must persist its votes. Give it a journal, for example with"
                            + " journal(FileJournal.at(path))");
        }
    }

    private static Duration positive(String name, Duration duration) {
        if (!Objects.requireNonNull(duration, name).isPositive()) {
            throw new IllegalArgumentException(name + " must be positive, but was " + duration);
        }
        return duration;
    }

    private static int between(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    name + " must be between " + least + " and " + most + ", but was " + value);
        }
        return value;
    }

    /**
     * Returns a builder for nodes on one machine, on the loopback address. Failures are detected within seconds, and
     * traffic is not encrypted.
     */
    public static Builder local() {
        return new Builder()
                .protocolPeriod(Duration.ofMillis(200))
                .pingTimeout(Duration.ofMillis(100))
                .suspicionMultiplier(4)
                .joinTimeout(Duration.ofSeconds(10))
                .lease(Duration.ofSeconds(1))
                .quorumTimeout(Duration.ofSeconds(2))
                .replaceAfter(Duration.ofSeconds(5));
    }

    /** Returns a builder for nodes in one data center, with all settings at their defaults. */
    public static Builder lan() {
        return new Builder();
    }

    /**
     * Returns a builder for geographically distant nodes. Failure detection is slower, to allow for longer round trips
     * and more packet loss.
     */
    public static Builder wan() {
        return new Builder()
                .protocolPeriod(Duration.ofSeconds(5))
                .pingTimeout(Duration.ofSeconds(3))
                .fanout(4)
                .suspicionMultiplier(6)
                .joinTimeout(Duration.ofSeconds(60))
                .lease(Duration.ofSeconds(10))
                .replaceAfter(Duration.ofMinutes(5));
    }

    /** A builder that overrides the settings of a preset. Not thread-safe. */
    public static final class Builder {
        private String clusterId = "casty";
        private String bindHost = LOOPBACK;
        private @Nullable String advertisedHost;
        private int port = 7100;
        private List<NodeAddress> seeds = List.of();
        private Duration joinTimeout = Duration.ofSeconds(30);
        private @Nullable Journal journal;
        private Duration askTimeout = Duration.ofSeconds(5);
        private Duration protocolPeriod = Duration.ofSeconds(1);
        private Duration pingTimeout = Duration.ofMillis(500);
        private int fanout = 3;
        private int suspicionMultiplier = 5;
        private Duration forgetAfter = Duration.ofHours(24);
        private int maxMessageBytes = 4 * 1024 * 1024;
        private List<NodeAddress> founders = List.of();
        private Duration lease = Duration.ofSeconds(3);
        private Duration quorumTimeout = Duration.ofSeconds(4);
        private Duration replaceAfter = Duration.ofSeconds(60);
        private @Nullable ClusterTls tls;
        private boolean insecure;
        private int advertisedPort;
        private Duration leaveTimeout = Duration.ofSeconds(15);
        private @Nullable Authority authority;
        private Provisions provisions = Provisions.none();
        private int workers = SystemConfig.defaultWorkers();
        private Duration shutdownTimeout = SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT;
        private OptionalLong memoryBudget = OptionalLong.empty();
        private ClusterScope keyedScope = ClusterScope.replicas(3);
        private @Nullable String zone;
        private Set<String> roles = Set.of(ActorType.MAIN_ROLE);
        private final Map<String, Cron> schedules = new TreeMap<>();
        private final Map<String, Integer> poolSizes = new TreeMap<>();
        private final Map<String, LimitOverride> limits = new TreeMap<>();

        private Builder() {}

        /** See {@link ClusterConfig#clusterId}. */
        public Builder clusterId(String changed) {
            clusterId = Objects.requireNonNull(changed, "clusterId");
            return this;
        }

        /** See {@link ClusterConfig#bindHost}. */
        public Builder bindHost(String changed) {
            bindHost = Objects.requireNonNull(changed, "bindHost");
            return this;
        }

        /** See {@link ClusterConfig#advertisedHost}. */
        public Builder advertisedHost(String changed) {
            advertisedHost = Objects.requireNonNull(changed, "advertisedHost");
            return this;
        }

        /** See {@link ClusterConfig#advertisedPort}. */
        public Builder advertisedPort(int changed) {
            advertisedPort = changed;
            return this;
        }

        /** See {@link ClusterConfig#port}. */
        public Builder port(int changed) {
            port = changed;
            return this;
        }

        /** See {@link ClusterConfig#seeds}. */
        public Builder seeds(NodeAddress... changed) {
            seeds = List.of(changed);
            return this;
        }

        /**
         * See {@link ClusterConfig#seeds}. Each string contains zero or more {@code host:port} addresses, separated by
         * commas or spaces, so {@code seeds(System.getenv("SEEDS"))} works whether or not the variable is set.
         */
        public Builder seeds(@Nullable String... changed) {
            seeds = NodeAddress.parseAll(changed);
            return this;
        }

        /** See {@link ClusterConfig#joinTimeout}. */
        public Builder joinTimeout(Duration changed) {
            joinTimeout = changed;
            return this;
        }

        /** See {@link ClusterConfig#journal}. */
        public Builder journal(Journal changed) {
            journal = Objects.requireNonNull(changed, "journal");
            return this;
        }

        /** See {@link ClusterConfig#askTimeout}. */
        public Builder askTimeout(Duration changed) {
            askTimeout = changed;
            return this;
        }

        /** See {@link ClusterConfig#protocolPeriod}. */
        public Builder protocolPeriod(Duration changed) {
            protocolPeriod = changed;
            return this;
        }

        /** See {@link ClusterConfig#pingTimeout}. */
        public Builder pingTimeout(Duration changed) {
            pingTimeout = changed;
            return this;
        }

        /** See {@link ClusterConfig#fanout}. */
        public Builder fanout(int changed) {
            fanout = changed;
            return this;
        }

        /** See {@link ClusterConfig#suspicionMultiplier}. */
        public Builder suspicionMultiplier(int changed) {
            suspicionMultiplier = changed;
            return this;
        }

        /** See {@link ClusterConfig#forgetAfter}. */
        public Builder forgetAfter(Duration changed) {
            forgetAfter = changed;
            return this;
        }

        /** See {@link ClusterConfig#maxMessageBytes}. */
        public Builder maxMessageBytes(int changed) {
            maxMessageBytes = changed;
            return this;
        }

        /** See {@link ClusterConfig#founders}. */
        public Builder founders(NodeAddress... changed) {
            founders = List.of(changed);
            return this;
        }

        /** See {@link ClusterConfig#founders}. The format is the same as for {@link #seeds(String...)}. */
        public Builder founders(@Nullable String... changed) {
            founders = NodeAddress.parseAll(changed);
            return this;
        }

        /** See {@link ClusterConfig#lease}. */
        public Builder lease(Duration changed) {
            lease = changed;
            return this;
        }

        /** See {@link ClusterConfig#quorumTimeout}. */
        public Builder quorumTimeout(Duration changed) {
            quorumTimeout = changed;
            return this;
        }

        /** See {@link ClusterConfig#replaceAfter}. */
        public Builder replaceAfter(Duration changed) {
            replaceAfter = changed;
            return this;
        }

        /** See {@link ClusterConfig#leaveTimeout}. */
        public Builder leaveTimeout(Duration changed) {
            leaveTimeout = changed;
            return this;
        }

        /** See {@link ClusterConfig#workers}. */
        public Builder workers(int changed) {
            workers = SystemConfig.checkWorkers(changed);
            return this;
        }

        /** See {@link ClusterConfig#shutdownTimeout}. */
        public Builder shutdownTimeout(Duration changed) {
            shutdownTimeout = SystemConfig.checkShutdownTimeout(changed);
            return this;
        }

        /** See {@link ClusterConfig#memoryBudget}. */
        public Builder memoryBudget(long bytes) {
            memoryBudget = OptionalLong.of(SystemConfig.checkMemoryBudget(bytes));
            return this;
        }

        /**
         * See {@link ClusterConfig#keyedScope}.
         *
         * @param changed a scope with 2 to 7 replicas and any consistency level, but without a passivation timeout
         * @throws IllegalArgumentException for any other scope
         */
        public Builder keyedScope(ClusterScope changed) {
            between(
                    "the replicas of keyedScope",
                    Objects.requireNonNull(changed, "keyedScope").replicas(),
                    2,
                    MAX_REPLICAS);
            if (changed.isSingleton() || changed.passivateAfter().isPresent()) {
                throw new IllegalArgumentException("keyedScope must set only replicas and a consistency level, but was "
                        + changed + ". Each class sets its own idle time, with @Keyed(idle = ...)");
            }
            keyedScope = changed;
            return this;
        }

        /**
         * See {@link ClusterConfig#zone}.
         *
         * @param changed 1 to 63 letters, digits, dots, hyphens and underscores, like the value of a Kubernetes label
         * @throws IllegalArgumentException for any other name
         */
        public Builder zone(String changed) {
            if (!Objects.requireNonNull(changed, "zone").matches("[\\w.-]{1,63}")) {
                throw new IllegalArgumentException(
                        "zone must have 1 to 63 letters, digits, dots, hyphens and underscores, but was \"" + changed
                                + "\"");
            }
            zone = changed;
            return this;
        }

        /**
         * See {@link ClusterConfig#roles}. A node without {@code "main"} must not be a founder, or have a journal of
         * its own.
         *
         * @param changed 1 to 100 names, each of up to 63 letters, digits, dots, hyphens and underscores
         * @throws IllegalArgumentException for any other names
         */
        public Builder roles(String... changed) {
            if (Objects.requireNonNull(changed, "roles").length == 0) {
                throw new IllegalArgumentException(
                        "roles must not be empty; use client() for a node that hosts nothing");
            }
            between("the number of roles", changed.length, 1, MAX_ROLES);
            for (var each : changed) {
                if (!Objects.requireNonNull(each, "role").matches("[\\w.-]{1,63}")) {
                    throw new IllegalArgumentException(
                            "a role must have 1 to 63 letters, digits, dots, hyphens and underscores, but was \"" + each
                                    + "\"");
                }
            }
            roles = Collections.unmodifiableSet(new TreeSet<>(List.of(changed)));
            return this;
        }

        /**
         * Gives this node no {@linkplain ClusterConfig#roles roles}, so that the cluster places nothing on it. It is a
         * member that can use every actor, and it may still run pools and actors without a scope.
         */
        public Builder client() {
            roles = Set.of();
            return this;
        }

        /** See {@link ClusterConfig#authority}. */
        public Builder authority(Authority changed) {
            authority = Objects.requireNonNull(changed, "authority");
            return this;
        }

        /** See {@link ClusterConfig#tls}. */
        public Builder tls(ClusterTls changed) {
            tls = Objects.requireNonNull(changed, "tls");
            return this;
        }

        /** See {@link ClusterConfig#insecure}. */
        public Builder insecure() {
            insecure = true;
            return this;
        }

        /**
         * Binds a value for injection into actor constructors on this node; see
         * {@link dev.casty.ActorSystem.Builder#provide(Class, Object)}.
         */
        public <T> Builder provide(Class<T> type, T value) {
            provisions = provisions.with(type, value);
            return this;
        }

        /**
         * Binds a named value, to distinguish several values of one type; see
         * {@link dev.casty.ActorSystem.Builder#provide(Class, String, Object)}.
         */
        public <T> Builder provide(Class<T> type, String name, T value) {
            provisions = provisions.with(type, name, value);
            return this;
        }

        /** Adds a provider, such as a container; see {@link dev.casty.ActorSystem.Builder#provide(Provider)}. */
        public Builder provide(Provider provider) {
            provisions = provisions.with(provider);
            return this;
        }

        /**
         * Makes startup fail if any actor class has an unsatisfied dependency; see
         * {@link dev.casty.ActorSystem.Builder#requireProvided}.
         */
        public Builder requireProvided() {
            provisions = provisions.required();
            return this;
        }

        /** Overrides the numbers of a {@code @Limit}; see {@link dev.casty.ActorSystem.Builder#limit}. */
        public Builder limit(LimitOverride override) {
            limits.put(Objects.requireNonNull(override, "override").name(), override);
            return this;
        }

        /** Overrides the times of a schedule; see {@link dev.casty.ActorSystem.Builder#schedule}. */
        public Builder schedule(String name, Cron cron) {
            schedules.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(cron, "cron"));
            return this;
        }

        /** Overrides the size of a pool on this node; see {@link dev.casty.ActorSystem.Builder#poolSize}. */
        public Builder poolSize(String name, int size) {
            poolSizes.put(name, SystemConfig.checkPoolSize(name, size));
            return this;
        }

        private void checkStoresNothing() {
            var self = addressOf(bindHost, port, advertisedHost, advertisedPort);
            if (founders.contains(self)) {
                throw new IllegalArgumentException(
                        self + " lacks the role main, so it must not be a founder: list only nodes with that role");
            } else if (journal != null && !(journal instanceof SharedJournal)) {
                throw new IllegalArgumentException(self + " lacks the role main, so it must not have a journal of its"
                        + " own: remove the journal. If the node has stored states, first start it with the role main"
                        + " and stop it with closeSafely()");
            }
        }

        /** Validates the settings and creates the configuration. */
        public ClusterConfig build() {
            if (!roles.contains(ActorType.MAIN_ROLE)) {
                checkStoresNothing();
            }
            return new ClusterConfig(this);
        }

        /**
         * Validates the settings, and then changes them to those of a single node on the loopback address, which has
         * no contact with a cluster and uses the given journal. For the training runs of the Spring Boot starter.
         *
         * @hidden
         */
        @SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
        public ClusterConfig buildIsolated(Journal replacement) {
            build();
            bindHost = LOOPBACK;
            port = 0;
            advertisedHost = null;
            advertisedPort = 0;
            seeds = List.of();
            founders = List.of();
            authority = null;
            tls = null;
            insecure = false;
            return new ClusterConfig(journal(replacement));
        }
    }
}
