package dev.casty.cluster.view;

import dev.casty.Cancellable;
import dev.casty.cluster.HashRing;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.Swim;
import dev.casty.cluster.membership.SwimEffects;
import dev.casty.cluster.membership.SwimMessage;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.wire.SwimCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** This node's view of the cluster's members and their hash ring, maintained by running {@link Swim} on the loop. */
public final class MembershipView implements SwimEffects {
    private final Transport transport;
    private final Loop loop;
    private final Peer self;
    private final Listener listener;
    private final Swim swim;
    private final HashRing ring = new HashRing();
    private final StalledPeers stalled;
    private volatile List<Peer> members;
    private volatile Map<String, Peer> byId;
    /** The same peers as {@link #members}, for fast lookups. */
    private volatile Set<Peer> live;

    private @Nullable Cancellable timer;
    private long timerAt = Long.MAX_VALUE;
    private boolean left;

    /** A callback for membership events. It runs on the event loop. */
    public interface Listener {
        void suspected(Peer peer);

        void changed(MembershipChange change);
    }

    @SuppressWarnings("this-escape") // Swim makes no calls before join
    public MembershipView(
            Transport transport, Peer self, SwimSettings settings, RandomGenerator random, Listener listener) {
        this.transport = transport;
        loop = transport.loop();
        this.self = self;
        this.listener = listener;
        stalled = new StalledPeers(loop::nanoTime);
        swim = new Swim(self, settings, random, this, loop.nanoTime());
        members = swim.members();
        live = Set.copyOf(members);
        byId = byId(members);
        ring.addNode(idOf(self));
    }

    /** Returns a node's id, which stays the same across restarts. */
    public static String idOf(Peer peer) {
        return peer.address().toString();
    }

    private static Map<String, Peer> byId(List<Peer> members) {
        return members.stream()
                .collect(Collectors.toUnmodifiableMap(MembershipView::idOf, each -> each, (first, next) -> first));
    }

    // ---- event loop only

    public void join(List<NodeAddress> seeds) {
        swim.join(seeds);
        scheduleTick();
    }

    public void leave() {
        swim.leave(loop.nanoTime());
        left = true;
        scheduleTick();
    }

    public void received(Peer from, ByteBuf frame) {
        swim.receive(SwimCodec.read(frame, from), loop.nanoTime());
        scheduleTick();
    }

    public void refused(NodeAddress address) {
        stalled.onRefused(address, members);
        swim.refused(address, loop.nanoTime());
        scheduleTick();
    }

    private void tick() {
        timer = null;
        timerAt = Long.MAX_VALUE;
        swim.tick(loop.nanoTime());
        scheduleTick();
    }

    private void scheduleTick() {
        long deadline = left ? Long.MAX_VALUE : swim.nextDeadline();
        if (deadline >= timerAt) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerAt = deadline;
        timer = loop.schedule(Math.max(0, deadline - loop.nanoTime()), this::tick);
    }

    @Override
    public void send(NodeAddress to, SwimMessage message) {
        var frame = PooledByteBufAllocator.DEFAULT.buffer();
        SwimCodec.write(frame, message);
        transport.send(to, Lane.CONTROL, frame);
    }

    @Override
    public void suspected(Peer peer) {
        loop.execute(() -> listener.suspected(peer));
    }

    @Override
    public void changed(MembershipChange change) {
        // Deferred, because Swim is not reentrant.
        loop.execute(() -> apply(change));
    }

    private void apply(MembershipChange change) {
        var current = swim.members();
        stalled.onChange(change);
        members = current;
        live = Set.copyOf(current);
        byId = byId(current);
        var id = idOf(change.peer());
        if (byId.containsKey(id)) {
            ring.addNode(id);
        } else {
            ring.removeNode(id);
        }
        listener.changed(change);
    }

    /** See {@link Swim#relayTo}. */
    public @Nullable Peer relayTo(Peer peer) {
        return swim.relayTo(peer);
    }

    public void probeSoon(Peer peer) {
        swim.probeSoon(peer);
    }

    /** See {@link Swim#mayAnyReturn}. */
    public boolean mayAnyReturn() {
        return swim.mayAnyReturn();
    }

    // ---- any thread

    /** Returns all members, including this node. */
    public List<Peer> members() {
        return members;
    }

    /** Returns all members except this node. */
    public List<Peer> others() {
        return members.stream().filter(each -> !each.equals(self)).toList();
    }

    public boolean isLive(Peer peer) {
        return live.contains(peer);
    }

    /** Returns whether the peer was recently declared dead, although its process may be running. */
    public boolean isStalled(Peer peer) {
        return stalled.contains(peer);
    }

    /** Returns the peers that are {@linkplain #isStalled stalled}. */
    public List<Peer> stalledPeers() {
        return stalled.all();
    }

    /** Returns whether there is no other member, and no {@linkplain #isStalled stalled} peer either. */
    public boolean isAlone() {
        return members.size() == 1 && stalled.isEmpty();
    }

    /** Returns whether the peer is a member or may rejoin. Event loop only. */
    public boolean remembers(Peer peer) {
        return swim.remembers(peer);
    }

    /** Returns the member with this uid, or null. */
    @Nullable
    public Peer liveOf(long uid) {
        return members.stream().filter(each -> each.uid() == uid).findFirst().orElse(null);
    }

    /** Returns the member with this {@linkplain #idOf id}, or null. Thread-safe. */
    public @Nullable Peer memberWithId(String id) {
        return byId.get(id);
    }

    /** Returns the member at this address, or null. */
    @Nullable
    public Peer liveAt(NodeAddress address) {
        return byId.get(address.toString());
    }

    /** Returns the first {@code count} live nodes for a key on the ring, in order of preference. */
    public List<Peer> preferenceOf(String key, int count) {
        return ring.preferenceList(key, count).stream()
                .map(byId::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns a copy of the current ring. */
    public HashRing ring() {
        return new HashRing(ring);
    }

    /** Returns the first node for a name on the ring, or null. */
    @Nullable
    public Peer homeOf(String name) {
        return ring.nodeOf(name).map(byId::get).orElse(null);
    }
}
