package dev.casty.cluster.routing;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readPeer;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writePeer;
import static dev.casty.cluster.wire.Primitives.writeString;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.AskCycleException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.LocalActorLookup;
import dev.casty.cluster.messaging.PendingAsks;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.storage.StableHash;
import io.netty.buffer.ByteBuf;

/**
 * Detects cycles of blocking asks that span several nodes, by edge chasing (Chandy, Misra and Haas, "Distributed
 * Deadlock Detection", TOCS 1983). When an ask has waited for a while, a probe follows the wait-for edges from node to
 * node. If it returns to that ask, it has found a cycle.
 *
 * <p>The edges may change behind the probe, so a second probe must confirm the cycle by passing the same asks. Each of
 * them was then pending both times, so all were pending at once in between. Runs on the loop.
 */
public final class DistributedDeadlockDetector {
    private static final long INTERVAL_NANOS = 50_000_000;
    /** A longer chain is not followed, and its asks are left to time out. */
    private static final int MAX_STEPS = 1000;

    private static final int MAX_TEXT_BYTES = 8192;

    private final Peer self;
    private final Loop loop;
    private final PeerLinks links;
    private final PendingAsks pending;
    private final LocalActorLookup actors;

    public DistributedDeadlockDetector(
            Peer self, Loop loop, PeerLinks links, PendingAsks pending, LocalActorLookup actors) {
        this.self = self;
        this.loop = loop;
        this.links = links;
        this.pending = pending;
        this.actors = actors;
    }

    /**
     * A probe that follows wait-for edges.
     *
     * @param origin the node of the ask that started it
     * @param number the ID of that ask on its node
     * @param hash a hash of the asks that it has passed
     * @param firstHash the final hash of the first probe, or 0 if this is the first
     * @param steps the number of asks that it has passed
     * @param text a description of those asks, for the exception
     */
    private record Probe(Peer origin, long number, long hash, long firstHash, int steps, String text) {
        Probe pass(ActorEndpoint asker, PendingAsk ask) {
            return new Probe(
                    origin,
                    number,
                    StableHash.numbered(hash, System.identityHashCode(ask)),
                    firstHash,
                    steps + 1,
                    text + " " + asker.path() + describe(ask));
        }

        private static String describe(PendingAsk ask) {
            return " asks " + ask.asked().path() + " (" + Descriptions.name(ask.message()) + ").";
        }

        void write(ByteBuf out) {
            writePeer(out, origin);
            writeVarint(out, number);
            out.writeLong(hash).writeLong(firstHash);
            writeVarint(out, steps);
            writeString(out, text);
        }

        static Probe read(ByteBuf in) {
            return new Probe(
                    readPeer(in),
                    readVarint(in),
                    readLong(in),
                    readLong(in),
                    readVarint(in, MAX_STEPS),
                    readString(in, MAX_TEXT_BYTES));
        }
    }

    /** Schedules periodic checks for as long as any remote ask is blocking. */
    public void start() {
        pending.whenAnyBlocks(() -> loop.schedule(INTERVAL_NANOS, this::check));
    }

    private void check() {
        pending.advanceEpoch().forEach((number, entry) -> {
            if (entry.ask().isBlocking()) {
                startProbe(number, entry.ask(), entry.peer(), entry.to(), 0);
            }
        });
        start();
    }

    private void startProbe(long number, PendingAsk ask, Peer peer, ActorAddress to, long firstHash) {
        send(peer, to, new Probe(self, number, 1, firstHash, 0, Probe.describe(ask)));
    }

    private void send(Peer peer, ActorAddress to, Probe probe) {
        if (probe.steps() < MAX_STEPS && probe.text().length() < MAX_TEXT_BYTES / 3) {
            links.to(peer).send(out -> {
                probe.write(out.writeByte(ItemKind.PROBE));
                to.write(out);
            });
        }
    }

    /** Handles a probe that is addressed to a local actor. */
    public void onProbe(ByteBuf item) {
        var probe = Probe.read(item);
        var asked = actors.find(ActorAddress.read(item));
        if (asked != null) {
            follow(probe, asked);
        }
    }

    private void follow(Probe initial, HostedActor first) {
        var probe = initial;
        var current = first;
        while (probe.steps() < MAX_STEPS) {
            var blockedOn = current.blockingAsk();
            if (blockedOn == null || blockedOn.isDone() || blockedOn.isDeferred()) {
                return;
            }
            if (probe.origin().equals(self) && blockedOn == pending.ask(probe.number())) {
                onCycle(probe, current, blockedOn);
                return;
            }
            probe = probe.pass(current, blockedOn);
            if (!(blockedOn.asked() instanceof HostedActor next)) {
                forward(probe, blockedOn.asked());
                return;
            }
            current = next;
        }
    }

    private void forward(Probe probe, ActorEndpoint asked) {
        switch (asked) {
            case RemoteTarget remote -> send(remote.link().peer(), remote.address(), probe);
            case ClusteredTarget named ->
                named.probe(cell -> follow(probe, cell), (link, to) -> send(link.peer(), to, probe));
            default -> {}
        }
    }

    private void onCycle(Probe probe, HostedActor asker, PendingAsk ask) {
        if (probe.firstHash() == 0) {
            var entry = pending.entry(probe.number());
            if (entry != null) {
                startProbe(probe.number(), ask, entry.peer(), entry.to(), probe.hash());
            }
        } else if (probe.firstHash() == probe.hash()) {
            var text = "deadlock in a cycle of actors that wait for each other: " + asker.path() + probe.text()
                    + " Break the cycle: have one of them use send instead of ask, or askAsync with ctx.pipeToSelf";
            ask.fail(() -> new AskCycleException(text));
        }
    }
}
