package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.cluster.replicated.coordination.FounderReplacer;
import dev.casty.cluster.replicated.coordination.FounderStatus;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedSystem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The lifecycle and operations of one cluster node, whose components are in its {@link NodeComponents}. Messages from
 * other nodes are handled on the event loop. Actors and other threads send directly, and leave everything that needs a
 * decision to the loop. The methods of this class can be called on any thread.
 */
public final class ClusterNode {
    /** The timeout of each shutdown step. */
    private static final long SHUTDOWN_STEP_NANOS = 1_000_000_000;

    private static final long REPLACE_TIMEOUT_NANOS = 5_000_000_000L;

    /** How long to wait for the coordination store. A node that gets no peers from it starts alone and asks again. */
    private static final long LOOKUP_TIMEOUT_NANOS = 5_000_000_000L;

    private final NodeComponents wiring;
    private final Loop loop;
    private final HostedSystem local;
    private final GracefulLeave leave;

    ClusterNode(NodeComponents wiring) {
        this.wiring = wiring;
        loop = wiring.loop;
        local = wiring.local;
        leave = new GracefulLeave(wiring);
    }

    GracefulLeave leave() {
        return leave;
    }

    NodeComponents wiring() {
        return wiring;
    }

    StorageMode mode() {
        return wiring.mode;
    }

    /** Starts the node and contacts the seeds. */
    void start(List<NodeAddress> seeds) {
        wiring.setSeeds(seeds);
        wiring.transport.start(self(), wiring.peers);
        loop.execute(wiring::start);
    }

    SeedStatus seeds() {
        return wiring.seeds();
    }

    /** Returns whether this node has met a peer and has synchronized its directory. */
    boolean hasJoined() {
        return members().size() > 1 && wiring.directory.antiEntropy().isSynced();
    }

    /** Closes this starting node if it has met a peer that is too old. A handover would wait for that peer until it times out. */
    void requireNoRefusedPeer() {
        wiring.links.refused().describeAny().ifPresent(text -> {
            closeWithOthers();
            throw new IllegalStateException(self().address() + " leaves the cluster again, because " + text);
        });
    }

    /** Announces its departure and closes, after its {@link #leave} or when all nodes stop together. */
    void closeWithOthers() {
        wiring.markClosing();
        onLoop(wiring.sharding::stop);
        local.close();
        onLoop(wiring.view::leave);
        onLoop(wiring::shutDownLinks);
        wiring.transport.close();
    }

    /** Stops immediately without notifying any peer, as if the process were killed. */
    void kill() {
        wiring.markClosing();
        // Otherwise actors would wait for replies that can no longer arrive.
        onLoop(() -> {
            wiring.sharding.stop();
            wiring.shutDownLinks();
        });
        wiring.transport.close();
        local.close();
    }

    private void onLoop(Runnable task) {
        await(SHUTDOWN_STEP_NANOS, done -> {
            task.run();
            done.run();
        });
    }

    /** Starts a task on the event loop, and waits until it is done and its messages are sent, or until the timeout. */
    private void await(long nanos, Consumer<Runnable> task) {
        var done = new AtomicBoolean();
        loop.execute(() -> task.accept(() -> loop.execute(() -> done.set(true))));
        wiring.await(nanos, done::get);
    }

    /** Records the cluster ID in a shared journal that has none. Blocks briefly, then continues in the background. */
    void recordClusterId() {
        if (wiring.discovery instanceof SharedJournalDiscovery shared) {
            await(LOOKUP_TIMEOUT_NANOS, shared.clusterId()::record);
        }
    }

    /** Returns the founders as this node last saw them. */
    FounderStatus founders() {
        return replacer().map(FounderReplacer::status).orElse(FounderStatus.UNKNOWN);
    }

    private Optional<FounderReplacer> replacer() {
        return ReplicatedStorage.of(wiring.sharding).flatMap(ReplicatedStorage::replacer);
    }

    /** Returns the storage of a node whose mode has founders. */
    ReplicatedStorage replicas() {
        return ReplicatedStorage.of(wiring.sharding).orElseThrow();
    }

    /** Runs a replacement of founders. Blocks until all founders are alive, or the replacement has failed. */
    boolean replaceFounders(BiConsumer<FounderReplacer, Consumer<Boolean>> replacement) {
        return awaitResult(
                REPLACE_TIMEOUT_NANOS,
                false,
                done -> replacer().ifPresentOrElse(each -> replacement.accept(each, done), () -> done.accept(false)));
    }

    /** Like {@link #await}, for a task with a result. */
    private <T> T awaitResult(long nanos, T onTimeout, Consumer<Consumer<T>> task) {
        var result = new CompletableFuture<T>();
        await(
                nanos,
                done -> task.accept(value -> {
                    result.complete(value);
                    done.run();
                }));
        return result.getNow(onTimeout);
    }

    /** Returns this node and the nodes that the coordination store lists. Blocks briefly; call it before the start. */
    List<NodeAddress> findNodes() {
        List<NodeAddress> found = awaitResult(LOOKUP_TIMEOUT_NANOS, List.of(), wiring.discovery::findListed);
        return Stream.concat(found.stream(), Stream.of(self().address())).toList();
    }

    /** Returns all members, including this node. */
    List<Peer> members() {
        return wiring.view.members();
    }

    public Peer self() {
        return wiring.self;
    }

    String id() {
        return self().address().toString();
    }

    HostedSystem local() {
        return local;
    }

    // ---- hooks for tests, the test kit and DevelopmentCluster; a production node never calls them

    /**
     * Keeps all routing targets in memory. Otherwise the garbage collector would decide which actors have to be located
     * again, and a simulation would not be reproducible. Simulations therefore don't cover the eviction of targets.
     */
    public void keepTargets() {
        wiring.targets.keepTargets();
    }

    /** For a simulation, whose nodes start on the test's class path, which need not share a class with a deployed release. */
    public void acceptAnyApplication() {
        wiring.match.acceptAnyApplication();
    }

    /** Returns how many peers this node keeps a link for. */
    public int knownPeers() {
        return wiring.links.all().size();
    }

    /** Returns how many protocol messages this node has received over its links. */
    public long receivedItems() {
        return wiring.links.receivedItems();
    }

    /** Returns how many directory entries, live or stopped, and locally hosted replicated actors it remembers. */
    public int knownActors() {
        return wiring.directory.registrar().size() + wiring.sharding.actors().knownCount();
    }

    /** Returns how many nodes the shards are distributed over, as far as this node knows. */
    public int rosterSize() {
        var owners = wiring.sharding.owners();
        return owners == null ? 0 : owners.roster().roster().stores().size();
    }

    /** Returns how many founders this node considers alive. */
    public int liveFounders() {
        return founders().liveCount();
    }
}
