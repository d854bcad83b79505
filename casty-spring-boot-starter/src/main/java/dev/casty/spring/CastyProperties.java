package dev.casty.spring;

import dev.casty.cluster.Consistency;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

/**
 * The {@code casty.*} configuration properties. The parameter descriptions in this file become the configuration
 * metadata that IDEs display, so they must be plain text.
 *
 * @param name Name of the actor system, used in logs and thread names. A cluster node is named after its address
 *     instead.
 * @param askTimeout Timeout for asks that don't specify their own.
 * @param workers Number of virtual threads that run actors, from 1 to 1024. Defaults to the number of processors.
 * @param shutdownTimeout Time that actors have at shutdown to handle their queued messages and stop, after which
 *     running handlers are interrupted.
 * @param memoryBudget Estimated heap that keyed actors may take, such as 512MB, beyond which the least recently
 *     used ones are passivated early. Defaults to a third of the maximum heap.
 * @param journal Directory of the file journal in which durable actors store their state. Ignored if there is a Journal
 *     bean.
 * @param requireProvided Whether to fail at startup if any actor class has a provided constructor parameter for which
 *     there is no bean, or a view or an event log that the journal doesn't support.
 * @param strict Whether an unknown property that begins with "casty." fails startup instead of causing a warning.
 * @param destroyCallersFirst Whether beans whose destroy methods may call actors, and that no actor receives in its
 *     constructor, are destroyed before the system closes.
 * @param propagateMdc Whether a handler gets the logging context (MDC) of the message's sender, on any node.
 * @param limits Numbers that replace those of the Limit annotations, by the name of the limit. Each entry may set
 *     concurrent, starts and per.
 * @param schedules Times that replace those of the Schedule annotations, by the name of the schedule. Each entry may
 *     set cron and zone. A cron of "-" pauses the schedule.
 * @param pools Sizes that replace those of the Pool annotations, by the name of the pool. Each entry may set size.
 */
@ConfigurationProperties("casty")
record CastyProperties(
        @DefaultValue("casty") String name,
        @DefaultValue("5s") Duration askTimeout,
        @Nullable Integer workers,
        @DefaultValue("10s") Duration shutdownTimeout,
        @Nullable DataSize memoryBudget,
        @Nullable Path journal,
        @DefaultValue("false") boolean requireProvided,
        @DefaultValue("false") boolean strict,
        @DefaultValue("true") boolean destroyCallersFirst,
        @DefaultValue("true") boolean propagateMdc,
        @DefaultValue Map<String, Limit> limits,
        @DefaultValue Map<String, Schedule> schedules,
        @DefaultValue Map<String, Pool> pools,
        @DefaultValue Cluster cluster,
        @DefaultValue Postgres postgres,
        @DefaultValue Dashboard dashboard,
        @DefaultValue Repair repair) {
    /** The presets for a cluster's timeouts. */
    enum Network {
        /** Nodes on one machine. */
        LOCAL,
        /** Nodes in one data center. */
        LAN,
        /** Nodes in several data centers. */
        WAN
    }

    /**
     * The {@code casty.limits.NAME.*} properties.
     *
     * @param concurrent Number of attempts that may be in progress at once.
     * @param starts Number of attempts that may start within any period.
     * @param per Length of that period, in seconds if it has no unit.
     */
    record Limit(
            @Nullable Integer concurrent,
            @Nullable Integer starts,
            @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration per) {}

    /**
     * The {@code casty.schedules.NAME.*} properties.
     *
     * @param cron Cron expression with five fields, or "-" to pause the schedule.
     * @param zone Time zone of the expression, such as Europe/Berlin.
     */
    record Schedule(@Nullable String cron, @Nullable String zone) {}

    /**
     * The {@code casty.pools.NAME.*} properties.
     *
     * @param size Maximum number of workers in this process.
     */
    record Pool(@Nullable Integer size) {}

    /**
     * The {@code casty.cluster.*} properties.
     *
     * @param enabled Whether to run the actor system as a cluster node.
     * @param id Name of the cluster, "casty" by default. Nodes with a different cluster id are rejected.
     * @param network Preset for the cluster's timeouts: local for one machine, lan for one data center, or wan for
     *     several data centers.
     * @param host Address to which the node binds, 127.0.0.1 by default. With PostgreSQL, 0.0.0.0 is enough to form a
     *     cluster across machines, with mutual TLS.
     * @param port Port on which the node listens, 7100 by default. Use 0 for any free port.
     * @param advertisedHost Host name or IP address at which other nodes reach this node, if it differs from the bind
     *     address.
     * @param advertisedPort Port at which other nodes reach this node, if it differs from the port on which it listens.
     * @param zone Failure domain of this node, such as an availability zone or a rack, over which replicas are spread.
     *     An empty value means no zone. Not used with PostgreSQL.
     * @param roles Roles of this node, which decide the actor classes that it hosts. Defaults to main, the role of all
     *     durable classes and of those that declare none.
     * @param client Whether this node has no role, so that it hosts nothing.
     * @param seeds Addresses of the nodes to contact in order to join the cluster, such as shop-0.shop:7100.
     * @param founders Addresses of the initial voting members, which decide who owns replicated actors. Defaults to the
     *     first five seeds, if there are at least two.
     * @param joinTimeout Maximum time to wait at startup for the node to join the cluster. The default depends on the
     *     network preset.
     * @param leaveTimeout Time that actors have during a graceful shutdown to finish their work and move to other
     *     nodes, 15 seconds by default.
     * @param keyedReplicas Number of nodes that store the state of each durable keyed actor, from 2 to 7. Must be the
     *     same on all nodes, and must not change. Not used with PostgreSQL.
     * @param keyedConsistency Number of those replicas that must have a change before it is acknowledged: one, quorum
     *     or all. Must be the same on all nodes, and must not change. Not used with PostgreSQL.
     * @param insecure Whether to allow a node without TLS on an address other than loopback. Anyone who can reach the
     *     port can then join the cluster, and read and change all data.
     */
    record Cluster(
            @DefaultValue("false") boolean enabled,
            @Nullable String id,
            @DefaultValue("lan") Network network,
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String advertisedHost,
            @Nullable Integer advertisedPort,
            @Nullable String zone,
            @DefaultValue List<String> roles,
            @DefaultValue("false") boolean client,
            @DefaultValue List<String> seeds,
            @DefaultValue List<String> founders,
            @Nullable Duration joinTimeout,
            @Nullable Duration leaveTimeout,
            @DefaultValue("3") int keyedReplicas,
            @DefaultValue("quorum") Consistency keyedConsistency,
            @DefaultValue("false") boolean insecure,
            @Nullable Tls tls) {}

    /**
     * The {@code casty.cluster.tls.*} properties, for mutual TLS between nodes.
     *
     * @param certificate PEM file with this node's certificate, followed by any intermediate certificates.
     * @param key PEM file with this node's private key, which must not be password-protected.
     * @param authority PEM file with the certificate of the certificate authority (CA) that signed the certificates of
     *     all nodes.
     */
    record Tls(Path certificate, Path key, Path authority) {}

    /**
     * The {@code casty.postgres.*} properties.
     *
     * @param enabled Whether to store the state of durable actors in PostgreSQL instead of in files. Requires
     *     casty-postgres.
     * @param url JDBC URL of the database, including the user and password. By default, the application's DataSource is
     *     used.
     * @param schema Schema that contains Casty's tables. Defaults to the first schema in the user's search path.
     * @param migrate Whether Casty creates and upgrades the tables that it needs. Disable this if Flyway or Liquibase
     *     does so.
     * @param upgradeTables Whether to upgrade older tables to version 4 at startup although migrate is disabled.
     * @param upgradeTablesTo The same as upgrade-tables, given as the lowest table version: 3 or 4.
     * @param handover Whether a new instance may start while the old one is still running, and take over through the
     *     database. Both need this setting. It has no effect in a cluster.
     * @param maxConnections Maximum number of connections that the journal and the outbox open to the database. Not
     *     set by default. Startup fails with the minimum if it is too small.
     * @param outbox Whether to provide the TransactionalOutbox bean, create its table and relay its messages.
     */
    record Postgres(
            @DefaultValue("false") boolean enabled,
            @Nullable String url,
            @Nullable String schema,
            @DefaultValue("true") boolean migrate,
            @DefaultValue("false") boolean upgradeTables,
            @Nullable Integer upgradeTablesTo,
            @DefaultValue("false") boolean handover,
            @Nullable Integer maxConnections,
            @DefaultValue("false") boolean outbox) {
        /** Omits the URL, which may contain a password. */
        @Override
        public String toString() {
            return "Postgres[enabled=" + enabled + ", schema=" + schema + "]";
        }
    }

    /**
     * The {@code casty.dashboard.*} properties.
     *
     * @param enabled Whether to serve the dashboard from the application's web server. Requires casty-dashboard. Anyone
     *     who can call its path can read actor state.
     * @param path Path of the dashboard, relative to the application's context path.
     */
    record Dashboard(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("/casty") String path) {}

    /**
     * The {@code casty.repair.*} properties.
     *
     * @param enabled Whether operators may repair the running system through the dashboard, the command line and the
     *     castyrepair actuator endpoint. Requires casty-dashboard.
     * @param tokens Token of each operator, by the name that appears in the audit log. A token has at least 16 printable
     *     ASCII characters.
     * @param users Names of the users who are operators once the application's own security has authenticated them.
     */
    record Repair(
            @DefaultValue("false") boolean enabled,
            @DefaultValue Map<String, String> tokens,
            @DefaultValue List<String> users) {
        @Override
        public String toString() {
            return "Repair[enabled=" + enabled + ", tokens of " + tokens.keySet() + ", users=" + users + "]";
        }
    }
}
