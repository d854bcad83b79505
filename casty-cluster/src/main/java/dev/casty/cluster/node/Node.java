package dev.casty.cluster.node;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.admission.ClusterIdCheck;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.membership.Change;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.RemoteTarget;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.Seams;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.host.TypeIndex;
import dev.casty.spi.GeneratedRef;
import dev.casty.telemetry.Figure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle and operations of one cluster node, whose components are in its {@link Wiring}. Messages from other
 * nodes are handled on the event loop. Actors and other threads send directly, and leave everything that needs a
 * decision to the loop. The methods of this class can be called on any thread.
 */
public final class Node {
    /** The timeout of each shutdown step. */
    private static final long GOOD_BYE_NANOS = 1_000_000_000;

    private static final long REPLACE_NANOS = 5_000_000_000L;

    /** How long to wait for the coordination store. A node that gets no peers from it starts alone and asks again. */
    private static final long FIND_NANOS = 5_000_000_000L;

    private static final long GOOD_BYE_CHECK_NANOS = 1_000_000;

    private final Wiring wiring;
    private final Loop loop;
    private final HostedSystem local;
    private final Leaving leaving;

    /**
     * What a node is made of.
     *
     * @param system the system as users see it
     * @param clusterId the name of the cluster
     * @param transport the network, not started
     * @param seams time, threads and chance
     * @param local what the system of this machine is to be
     * @param swim how members are watched
     * @param ownership how long what has to do with replicas may take
     * @param limits the bounds
     * @param authority who decides who owns what; null if founders do, or a journal that all nodes share
     * @param types the actor classes that are known here
     * @param listener who is told of changes of the membership, on the loop
     */
    public record Parts(
            ActorSystem system,
            String clusterId,
            Transport transport,
            Seams seams,
            SystemConfig local,
            SwimSettings swim,
            OwnershipSettings ownership,
            Limits limits,
            @Nullable Authority authority,
            TypeIndex types,
            Consumer<Change> listener) {}

    /** A node that is alone and not started. */
    public Node(Parts parts) {
        wiring = new Wiring(parts);
        loop = parts.transport().loop();
        local = wiring.local();
        leaving = new Leaving(
                wiring, parts.ownership().workNanos(), parts.ownership().takeoverNanos());
    }

    Wiring wiring() {
        return wiring;
    }


    /** Starts the node and contacts the seeds. */
    public void start(List<NodeAddress> seeds) {
        wiring.lookFor(seeds);
        wiring.transport().start(self(), wiring.peers());
        loop.execute(wiring::start);
    }

    SeedSearch seeds() {
        return wiring.seeds();
    }

    /** Returns whether this node has met a peer and has synchronized its directory. */
    public boolean hasJoined() {
        return members().size() > 1 && wiring.directory().comparisons().isSynced();
    }

    /** Hands over its shards, stops its actors, announces its departure and closes its connections. */
    public void close() {
        leaving.run();
        closeWithOthers();
    }

    /** Closes without a handover, for when all nodes stop together. */
    public void closeWithOthers() {
        wiring.close();
        onLoop(wiring.replication()::stop);
        local.close();
        onLoop(wiring.view()::leave);
        onLoop(wiring::end);
        wiring.transport().close();
    }

    /** Stops immediately without notifying any peer, as if the process were killed. */
    public void kill() {
        wiring.close();
        // Otherwise actors would wait for replies that can no longer arrive.
        onLoop(() -> {
            wiring.replication().stop();
            wiring.end();
        });
        wiring.transport().close();
        local.close();
    }

    private void onLoop(Runnable task) {
        await(GOOD_BYE_NANOS, done -> {
            task.run();
            done.run();
        });
    }

    /** Starts a task on the event loop, and waits until it is done and its messages are sent, or until the timeout. */
    private void await(long nanos, Consumer<Runnable> task) {
        var done = new AtomicBoolean();
        loop.execute(() -> task.accept(() -> loop.execute(() -> done.set(true))));
        long deadline = local.nanoTime() + nanos;
        while (!done.get() && local.nanoTime() - deadline < 0) {
            local.park(GOOD_BYE_CHECK_NANOS);
        }
    }

    // ---- for tests: any thread

    /** Forgets no actor that was spoken to: else it depends on the garbage collector what is asked again, and no seed decides that. */
    public void keepTargets() {
        wiring.targets().keepTargets();
    }

    /** Of how many other processes it remembers what was said. */
    public int acquaintances() {
        return wiring.links().all().size();
    }

    /** Of how many clustered actors it knows, or knows that they have stopped. Of those with replicas only what has run here counts. */
    public int knownActors() {
        return wiring.directory().registrations().size() + wiring.replication().knownActors();
    }

    /** How many stores the nodes have agreed on, as this one knows. */
    public int agreedStores() {
        var owners = wiring.replication().owners();
        return owners == null ? 0 : owners.agreedStores();
    }

    /** How many of the founders, as this node knows them, are members. */
    public int liveFounders() {
        return wiring.replication().participation().liveFounders();
    }


    /** Returns whether all other members have reported their actor constructors. */
    boolean hasHeardFromOthers() {
        var others = members().stream().filter(each -> !each.equals(self())).toList();
        return wiring.match().hasHeardFrom(others);
    }

    /** Returns why this application version and another node's can't run each other's actors, if so. */
    Optional<String> misfit() {
        return wiring.match().misfit();
    }

    /** Returns why this node must not host replicas, if so. */
    Optional<String> outdated() {
        return foreignJournal().or(wiring.replication()::outdated);
    }

    /** Returns why this node must not use its shared journal, if that is known to belong to another cluster. */
    Optional<String> foreignJournal() {
        return Optional.ofNullable(wiring.clusterIdCheck()).flatMap(ClusterIdCheck::refusal);
    }

    /** Records the cluster id in a shared journal that has none. Blocks briefly, and then continues in the background. */
    void recordClusterId() {
        var check = wiring.clusterIdCheck();
        if (check != null) {
            await(FIND_NANOS, check::record);
        }
    }

    /** Returns the metrics of the local actors and of the cluster. */
    List<Figure> figures() {
        return Stream.concat(local.figures().stream(), ClusterFigures.of(wiring).stream())
                .toList();
    }

    /** Why there is no connection with others. */
    Difficulties difficulties() {
        return wiring.difficulties();
    }

    /** Returns how long this node has been without a lease, or 0 if it has one or never had one. */
    long lackingNanos() {
        var owners = wiring.replication().owners();
        return owners == null ? 0 : owners.lackingNanos();
    }

    /** Returns whether this node has just started and is about to take part in shard ownership. */
    boolean isArriving() {
        return !wiring.replication().hold().isHeld()
                && wiring.replication().participation().isArriving();
    }

    /** Lets this node take its share of the shards, and starts reminders and redelivery. */
    void startBackgroundWork() {
        wiring.replication().hold().release();
        local.startBackgroundWork();
    }

    /** What to do if this node has no founders, and there should be some: others ask for them, or have copies for it. */
    void whenFoundersAreNeeded(Runnable task) {
        wiring.replication().whenFoundersAreNeeded(task);
    }

    /** Lets it own replicas, under an authority of these nodes, when they have met. Blocks for its journal; once, the same on all nodes. */
    void found(List<NodeAddress> founders) {
        wiring.replication().found(founders);
    }

    /** Replaces the founders that are down. Blocks until all founders are alive, or the replacement has failed. */
    boolean replaceFounders() {
        return replace(wiring.replication().participation()::replaceFounders);
    }

    /** Like {@link #replaceFounders()}, and also changes the number of founders. */
    boolean replaceFounders(int number) {
        return replace(done -> wiring.replication().participation().replaceFounders(number, done));
    }

    private boolean replace(Consumer<Consumer<Boolean>> way) {
        var replaced = new AtomicBoolean();
        await(
                REPLACE_NANOS,
                done -> way.accept(good -> {
                    replaced.set(good);
                    done.run();
                }));
        return replaced.get();
    }

    /** Returns this node and the nodes that the coordination store lists. Blocks briefly; call it before the start. */
    List<NodeAddress> findNodes() {
        var found = new AtomicReference<>(List.<NodeAddress>of());
        await(
                FIND_NANOS,
                done -> wiring.findListed(nodes -> {
                    found.set(nodes);
                    done.run();
                }));
        return Stream.concat(found.get().stream(), Stream.of(self().address())).toList();
    }

    /** Whether all nodes share one journal. */
    boolean sharesJournal() {
        return wiring.sharesJournal();
    }

    /** Whether founders decide who owns what, if anybody does. */
    boolean hasFounders() {
        return wiring.replication().hasFounders();
    }

    /** Whether it may own replicas. */
    public boolean isFounded() {
        return wiring.replication().isFounded();
    }

    /** Returns all members, including this node. */
    public List<Peer> members() {
        return wiring.view().members();
    }

    public Peer self() {
        return wiring.self();
    }

    public String id() {
        return self().address().toString();
    }

    public HostedSystem local() {
        return local;
    }

    /** Returns the clustered actor with this name, creating it if necessary. */
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        return wiring.targets().actor(name, spec);
    }

    /** Stops an actor that may be on another node. */
    public void stop(ActorRef ref) {
        switch (GeneratedRef.of(ref).target()) {
            case NamedTarget named -> named.stop();
            case RemoteTarget remote -> remote.stop();
            default -> local.stop(ref);
        }
    }
}
