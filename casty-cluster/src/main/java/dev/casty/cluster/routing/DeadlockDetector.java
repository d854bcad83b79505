package dev.casty.cluster.routing;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readNumber;
import static dev.casty.cluster.wire.Primitives.readPeer;
import static dev.casty.cluster.wire.Primitives.readText;
import static dev.casty.cluster.wire.Primitives.writeNumber;
import static dev.casty.cluster.wire.Primitives.writePeer;
import static dev.casty.cluster.wire.Primitives.writeText;

import dev.casty.AskCycleException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.LocalActors;
import dev.casty.cluster.messaging.PendingAsks;
import dev.casty.cluster.placement.StableHash;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.runtime.host.Wording;
import io.netty.buffer.ByteBuf;

/**
 * Detects cycles of blocking asks that span several nodes, by edge chasing (Chandy, Misra and Haas, "Distributed
 * Deadlock Detection", TOCS 1983). When an ask has waited for a while, a probe follows the wait-for edges from node to
 * node. If it returns to that ask, it has found a cycle.
 *
 * <p>The edges may change behind the probe, so a second probe must confirm the cycle by passing the same asks. Each of
 * them was then pending both times, so all were pending at once in between. Runs on the loop.
 */
public final class DeadlockDetector {
    private static final long EVERY_NANOS = 50_000_000;
    /** A longer chain is not followed, and its asks are left to time out. */
    private static final int MAX_STEPS = 1000;

    private static final int MAX_TEXT_BYTES = 8192;

    private final Peer self;
    private final Loop loop;
    private final PeerLinks links;
    private final PendingAsks pending;
    private final LocalActors actors;

    public DeadlockDetector(Peer self, Loop loop, PeerLinks links, PendingAsks pending, LocalActors actors) {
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
     * @param seen a hash of the asks that it has passed
     * @param before the final hash of the first probe, or 0 if this is the first
     * @param steps the number of asks that it has passed
     * @param text a description of those asks, for the exception
     */
    private record Probe(Peer origin, long number, long seen, long before, int steps, String text) {
        Probe pass(Participant asker, PendingAsk ask) {
            return new Probe(
                    origin,
                    number,
                    StableHash.numbered(seen, System.identityHashCode(ask)),
                    before,
                    steps + 1,
                    text + " " + asker.path() + describe(ask));
        }

        private static String describe(PendingAsk ask) {
            return " asks " + ask.asked().path() + " (" + Wording.name(ask.message()) + ").";
        }

        void write(ByteBuf out) {
            writePeer(out, origin);
            writeNumber(out, number);
            out.writeLong(seen).writeLong(before);
            writeNumber(out, steps);
            writeText(out, text);
        }

        static Probe read(ByteBuf in) {
            return new Probe(
                    readPeer(in),
                    readNumber(in),
                    readLong(in),
                    readLong(in),
                    readNumber(in, MAX_STEPS),
                    readText(in, MAX_TEXT_BYTES));
        }
    }

    /** Schedules periodic checks for as long as any remote ask is blocking. */
    public void start() {
        pending.whenAnyBlocks(() -> loop.schedule(EVERY_NANOS, this::look));
    }

    private void look() {
        pending.grow().forEach((number, entry) -> {
            if (entry.ask().isBlocking()) {
                begin(number, entry.ask(), entry.peer(), entry.to(), 0);
            }
        });
        start();
    }

    private void begin(long number, PendingAsk ask, Peer peer, ActorAddress to, long before) {
        send(peer, to, new Probe(self, number, 1, before, 0, Probe.describe(ask)));
    }

    private void send(Peer peer, ActorAddress to, Probe probe) {
        if (probe.steps() < MAX_STEPS && probe.text().length() < MAX_TEXT_BYTES / 3) {
            links.to(peer).say(out -> {
                probe.write(out.writeByte(ItemKind.PROBE));
                to.write(out);
            });
        }
    }

    /** Handles a probe that is addressed to a local actor. */
    public void probed(ByteBuf item) {
        var probe = Probe.read(item);
        var asked = actors.find(ActorAddress.read(item));
        if (asked != null) {
            follow(probe, asked);
        }
    }

    private void follow(Probe begun, HostedActor first) {
        var probe = begun;
        var at = first;
        while (probe.steps() < MAX_STEPS) {
            var waits = at.waitsIn();
            if (waits == null || waits.isDone() || waits.isDeferred()) {
                return;
            }
            if (probe.origin().equals(self) && waits == pending.ask(probe.number())) {
                closed(probe, at, waits);
                return;
            }
            probe = probe.pass(at, waits);
            if (!(waits.asked() instanceof HostedActor next)) {
                goOn(probe, waits.asked());
                return;
            }
            at = next;
        }
    }

    private void goOn(Probe probe, Participant asked) {
        switch (asked) {
            case RemoteTarget remote -> send(remote.link().peer(), remote.address(), probe);
            case NamedTarget named ->
                named.probe(cell -> follow(probe, cell), (link, to) -> send(link.peer(), to, probe));
            default -> {}
        }
    }

    private void closed(Probe probe, HostedActor asker, PendingAsk ask) {
        if (probe.before() == 0) {
            var entry = pending.entry(probe.number());
            if (entry != null) {
                begin(probe.number(), ask, entry.peer(), entry.to(), probe.seen());
            }
        } else if (probe.before() == probe.seen()) {
            var text = "deadlock in a cycle of actors that wait for each other: " + asker.path() + probe.text()
                    + " Break the cycle: have one of them use send instead of ask, or askAsync with ctx.pipeToSelf";
            ask.fail(() -> new AskCycleException(text));
        }
    }
}
