package dev.casty.postgres;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.node.WireTypes;
import dev.casty.cluster.placement.Placement;
import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.placement.StoreProfiles;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.netty.NettyTransport;
import dev.casty.cluster.transport.netty.TransportSettings;
import dev.casty.postgres.Freezer.Fault;
import dev.casty.runtime.actor.host.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Two nodes of a cluster. The peer returns the subject's shards once that has resumed, so there are no offers. */
final class ClusterFreezeScript extends FreezeScript {
    ClusterFreezeScript(Sql sql) {
        super(sql, Duration.ofSeconds(2));
    }

    /** Assembles the node itself, because the freezer needs its event loop before it joins. */
    @Override
    ActorSystem start(Freezer freezer) {
        var config = ClusterConfig.local()
                .port(0)
                .lease(lease)
                .protocolPeriod(Duration.ofMillis(400))
                .pingTimeout(Duration.ofMillis(300))
                .joinTimeout(Eventually.LIMIT)
                .askTimeout(ASK_TIMEOUT)
                .journal(PostgresJournal.of(freezer.source(sql.url()))
                        .schema(sql.schema())
                        .lease(lease))
                .build();
        var transport = NettyTransport.bind(
                TransportSettings.loopback(config.clusterId(), new NodeAddress(config.bindHost(), config.port())));
        freezer.include(transport.loop()::execute);
        var platform = Platform.production(transport.address().toString(), config.workers());
        DefaultClusterSystem node;
        try {
            node = new DefaultClusterSystem(config, transport, platform, WireTypes.load());
        } catch (RuntimeException e) {
            platform.shutdown();
            transport.close();
            throw e;
        }
        node.join();
        return node;
    }

    @Override
    List<Step> steps() {
        var steps = new ArrayList<>(commonSteps());
        steps.add(new Step("confirm a renewal", this::breakRenewal, this::idle));
        steps.add(new Step("yield", this::evictPeer, () -> {
            peerFreezer.thaw();
            awaitHost(moving, peer);
        }));
        steps.add(new Step("resume", this::evictSubject, () -> {
            subjectFreezer.thaw();
            awaitHost(ofPeer, subject);
        }));
        return steps;
    }

    private void breakRenewal() {
        subjectFreezer.breakAt(name -> name.matches("RegisterWrite.* of lease"), Fault.LOST_RESPONSE);
    }

    private void evictPeer() {
        freezePeer();
        sign(moving, subject);
    }

    /**
     * Selects the actor by its placement. After a join or a freeze, a node also hosts actors that it is about to hand
     * over, and those never return to it.
     */
    @Override
    GuestbookOracle bookOn(ActorSystem host, String description) {
        var profiles = new TreeMap<Long, StoreProfile>();
        List.of(subject, peer).forEach(each -> profiles.put(storeOf(each), StoreProfile.SHARED));
        var placement = Placement.empty().on(profiles.keySet(), new StoreProfiles(profiles));
        var book = Stream.generate(() -> newBook(description))
                .filter(each -> placement.storesOf(shardOf(each)).getFirst() == storeOf(host))
                .findFirst()
                .orElseThrow();
        awaitHost(book, host);
        return book;
    }

    private void awaitHost(GuestbookOracle book, ActorSystem host) {
        retry((host == peer ? "the peer" : "the subject") + " hosts " + book, () -> book.isHostedBy(host));
    }

    /** With a shared journal, a node's uid is its storage ID. */
    private static long storeOf(ActorSystem node) {
        return ((DefaultClusterSystem) node).node().self().uid();
    }

    private static Shard shardOf(GuestbookOracle book) {
        return ShardedName.ofShared(book.name()).shard();
    }
}
