package dev.casty.cluster.node;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.LoggedChange;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.cluster.replicated.ownership.QuorumOwnership;
import dev.casty.cluster.replicated.ownership.ReplicationReport;
import dev.casty.inspect.ActorPage;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.ClusterReport.Change;
import dev.casty.inspect.ClusterReport.Member;
import dev.casty.inspect.ClusterReport.Missing;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.JournalSummary;
import dev.casty.inspect.Operations;
import dev.casty.inspect.OtherNodes;
import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.StateHistory;
import dev.casty.inspect.SystemReport;
import dev.casty.pool.PoolStatus;
import dev.casty.schedule.ScheduleStatus;
import dev.casty.spi.ActorType;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Inspector} of a cluster node, which adds a cluster report to the inspector of its local actors. */
record NodeInspector(NodeComponents wiring, Inspector local, MemberEventPublisher events) implements Inspector {
    /** Enough sample names to estimate each node's share of the hash ring to within one percent. */
    private static final int SAMPLES = 10_000;

    @Override
    public SystemReport system() {
        var own = local.system();
        return new SystemReport(own.name(), own.time(), wiring.system.health(), own.classes(), own.durable());
    }

    @Override
    public ActorPage actors(ActorQuery query) {
        return local.actors(query);
    }

    @Override
    public CompletableFuture<Optional<ActorReport>> actor(String path) {
        return local.actor(path);
    }

    @Override
    public List<RunningHandler> handlers() {
        return local.handlers();
    }

    @Override
    public Operations operations() {
        return local.operations();
    }

    @Override
    public List<StuckEffect> stuckEffects() {
        return local.stuckEffects();
    }

    @Override
    public CompletableFuture<Optional<StateHistory>> history(String path) {
        return local.history(path);
    }

    @Override
    public CompletableFuture<Optional<JournalSummary>> journal() {
        return local.journal();
    }

    @Override
    public List<ScheduleStatus> schedules() {
        return local.schedules();
    }

    @Override
    public List<PoolStatus> pools() {
        return local.pools();
    }

    @Override
    public Optional<Set<String>> roles() {
        return Optional.of(wiring.ownRoles);
    }

    @Override
    public Optional<String> zone() {
        return wiring.ownZone;
    }

    @Override
    public Optional<OtherNodes> others() {
        return Optional.of(wiring.inspection);
    }

    @Override
    public CompletableFuture<Optional<ClusterReport>> cluster() {
        var report = new CompletableFuture<Optional<ClusterReport>>();
        wiring.loop.execute(() -> {
            try {
                report.complete(Optional.of(report()));
            } catch (RuntimeException | Error e) {
                report.completeExceptionally(e);
            }
        });
        return report.copy();
    }

    /** A restarted node may have joined before its previous process was declared dead. */
    @Override
    public Map<String, Instant> deadNodes() {
        var wall = Instant.ofEpochMilli(wiring.local.wallMillis());
        long now = wiring.loop.nanoTime();
        return events.deaths().entrySet().stream()
                .filter(each -> wiring.view.memberWithId(each.getKey()) == null)
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, each -> wall.minusNanos(now - each.getValue())));
    }

    private ClusterReport report() {
        var owners = wiring.sharding.owners();
        var owned = replicas()
                .flatMap(ReplicatedStorage::ownership)
                .map(QuorumOwnership::report)
                .orElse(ReplicationReport.NONE);
        return new ClusterReport(
                wiring.self.address().toString(),
                members(),
                Duration.ofNanos(owners == null ? 0 : owners.lease().nanosSinceExpiry()),
                owned.actors(),
                owned.copies(),
                owned.missing().entrySet().stream()
                        .map(each -> new Missing(each.getKey(), each.getValue()))
                        .toList(),
                owned.progress(),
                changes(owners == null ? List.of() : owners.moves()));
    }

    private Optional<ReplicatedStorage> replicas() {
        return ReplicatedStorage.of(wiring.sharding);
    }

    private List<Member> members() {
        var alive = wiring.view.members().stream()
                .map(Peer::address)
                .map(Object::toString)
                .toList();
        var founders = replicas().map(ReplicatedStorage::founders).orElse(List.of());
        var shares = shares();
        var all = new TreeSet<>(alive);
        all.addAll(founders);
        return all.stream()
                .map(each -> new Member(
                        each,
                        alive.contains(each),
                        founders.contains(each),
                        shares.getOrDefault(each, 0) / (double) SAMPLES))
                .toList();
    }

    private Map<String, Integer> shares() {
        var shares = new HashMap<String, Integer>();
        for (int i = 0; i < SAMPLES; i++) {
            for (var host : wiring.roles.preferenceOf("sample-" + i, 1, ActorType.MAIN_ROLE)) {
                shares.merge(host.address().toString(), 1, Integer::sum);
            }
        }
        return shares;
    }

    private List<Change> changes(List<LoggedChange> moves) {
        var local = wiring.local;
        long wall = local.wallMillis();
        long now = local.nanoTime();
        return Stream.concat(moves.stream(), events.recent().stream())
                .map(each -> new Change(Instant.ofEpochMilli(wall).minusNanos(now - each.nanoTime()), each.text()))
                .sorted(Comparator.comparing(Change::time).reversed())
                .toList();
    }
}
