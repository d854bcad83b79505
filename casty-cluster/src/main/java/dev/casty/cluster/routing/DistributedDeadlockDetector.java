package dev.casty.cluster.routing;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readPeer;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writePeer;
import static dev.casty.cluster.wire.Primitives.writeString;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.LocalActorLookup;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.CycleKind;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.host.WaitPath;
import dev.casty.runtime.storage.StableHash;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Detects cycles of waiting actors that span several nodes, by edge chasing (Chandy, Misra and Haas, "Distributed
 * Deadlock Detection", TOCS 1983). When an ask has waited for a while, a probe follows the wait-for edges from node to
 * node. If it returns to that ask, it has found a cycle.
 *
 * <p>The edges may change behind the probe, so a second probe must confirm the cycle by passing the same waits. Each of
 * them was then pending both times, so all were pending at once in between. Runs on the loop.
 *
 * <p>A cycle may be closed much later, by a wait that stays on one node. Probes are therefore repeated, at growing
 * intervals, for as long as the ask waits.
 */
public final class DistributedDeadlockDetector {
    private static final long INTERVAL_NANOS = 50_000_000;
    /** The longest interval between two probes of one ask, in checks. A power of two. */
    private static final int MAX_CHECKS_PER_PROBE = 16;
    /** A longer chain is not followed, and its asks are left to time out. */
    private static final int MAX_STEPS = 1000;

    private static final int MAX_TEXT_BYTES = 8192;

    /** Marks the number of a probe for {@link CycleKind#LONG_WAITS}. Nodes that don't know it pass it on unchanged. */
    private static final long LONG_WAITS = 1L << 48;

    private final TargetContext context;
    private final LocalActorLookup actors;
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();
    /** The waits for other nodes that the last check has found. */
    private Map<WaitEdge, Origin> origins = Map.of();

    private long lastNumber;

    /**
     * A wait from which probes start.
     *
     * @param number its ID in those probes
     * @param checks the number of checks that have found it
     */
    private record Origin(long number, int checks) {
        boolean isDue() {
            return checks > 1 && (Integer.bitCount(checks) == 1 || checks % MAX_CHECKS_PER_PROBE == 0);
        }
    }

    public DistributedDeadlockDetector(TargetContext context, LocalActorLookup actors) {
        this.context = context;
        this.actors = actors;
    }

    /**
     * A probe that follows wait-for edges.
     *
     * @param origin the node of the ask that started it
     * @param number the ID of that ask on its node
     * @param hash a hash of the waits that it has passed
     * @param firstHash the final hash of the first probe, or 0 if this is the first
     * @param steps the number of waits that it has passed
     * @param text a description of those waits, for the exception
     */
    private record Probe(Peer origin, long number, long hash, long firstHash, int steps, String text) {
        CycleKind kind() {
            return (number & LONG_WAITS) == 0 ? CycleKind.PLAIN_ASKS : CycleKind.LONG_WAITS;
        }

        Probe pass(WaitEdge wait, ActorEndpoint blocker) {
            return new Probe(
                    origin,
                    number,
                    StableHash.numbered(hash, System.identityHashCode(wait)),
                    firstHash,
                    steps + 1,
                    text + describe(wait, blocker));
        }

        /**
         * Whether the probe has been here before. A parent may wait for many children, so a probe that circled through
         * it would multiply.
         */
        boolean hasPassed(WaitEdge wait, ActorEndpoint blocker) {
            return !(wait instanceof MessageWait) && text.contains(describe(wait, blocker));
        }

        private static String describe(WaitEdge wait, ActorEndpoint blocker) {
            return " " + wait.waiter().path() + " " + wait.describe(blocker) + ".";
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

    /** Schedules periodic checks, which go on for as long as an actor waits for another node. Thread-safe. */
    public void checkSoon() {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            context.loop().schedule(INTERVAL_NANOS, this::check);
        }
    }

    private void check() {
        // Before the scan, so that a wait that starts now is either found or schedules the next check.
        isCheckScheduled.set(false);
        var found = new HashMap<WaitEdge, Origin>();
        for (var wait : context.local().messageWaits()) {
            if (wait.isPending() && !(wait.receiver() instanceof HostedActor)) {
                var known = origins.get(wait);
                var origin =
                        known == null ? new Origin(++lastNumber, 1) : new Origin(known.number(), known.checks() + 1);
                found.put(wait, origin);
                if (origin.isDue()) {
                    startProbe(origin.number(), wait, 0);
                    startProbe(origin.number() | LONG_WAITS, wait, 0);
                }
            }
        }
        origins = found;
        if (!found.isEmpty()) {
            checkSoon();
        }
    }

    private void startProbe(long number, MessageWait wait, long firstHash) {
        var text = " " + wait.describe(wait.receiver()) + ".";
        var probe = new Probe(context.self(), number, 1, firstHash, 0, text);
        if (probe.kind().includes(wait)) {
            forward(probe, wait.receiver());
        }
    }

    private void send(Peer peer, ActorAddress to, Probe probe) {
        if (probe.steps() < MAX_STEPS && probe.text().length() < MAX_TEXT_BYTES / 3) {
            context.links().to(peer).send(out -> {
                probe.write(out.writeByte(ItemKind.PROBE));
                to.write(out);
            });
        }
    }

    /** Handles a probe that is addressed to a local actor. */
    public void onProbe(ByteBuf item) {
        var probe = Probe.read(item);
        var asked = actors.find(ActorAddress.read(item));
        // A probe doesn't identify the ask that it has followed, which may be one whose reply is deferred.
        var first = asked == null || asked.owesRemoteReply() ? null : asked.currentWait();
        if (first != null) {
            follow(probe, first);
        }
    }

    private void follow(Probe probe, WaitEdge first) {
        for (var path : WaitPath.allFrom(first, probe.kind())) {
            if (path.last() instanceof MessageWait last
                    && !(last.receiver() instanceof HostedActor)
                    && !path.isCycle(first)) {
                follow(probe, path.waits(), last);
            }
        }
    }

    /** Passes the local waits that lead to one for another node. */
    private void follow(Probe initial, List<WaitEdge> waits, MessageWait last) {
        var probe = initial;
        for (int at = 0; at + 1 < waits.size(); at++) {
            var blocker = waits.get(at + 1).waiter();
            if (probe.steps() >= MAX_STEPS || initial.hasPassed(waits.get(at), blocker)) {
                return;
            }
            probe = probe.pass(waits.get(at), blocker);
        }
        var origin = probe.origin().equals(context.self()) ? origins.get(last) : null;
        if (origin != null && origin.number() == (probe.number() & ~LONG_WAITS)) {
            onCycle(probe, last);
        } else {
            forward(probe.pass(last, last.receiver()), last.receiver());
        }
    }

    private void forward(Probe probe, ActorEndpoint asked) {
        switch (asked) {
            case RemoteTarget remote -> send(remote.link().peer(), remote.address(), probe);
            // If the actor is on this node, its wait is among the blockers that were followed.
            case ClusteredTarget named -> named.ifRemote((link, to) -> send(link.peer(), to, probe));
            default -> {}
        }
    }

    private void onCycle(Probe probe, MessageWait wait) {
        if (probe.firstHash() == 0) {
            startProbe(probe.number(), wait, probe.hash());
        } else if (probe.firstHash() == probe.hash()) {
            wait.abort(MessageWait.describeDeadlock(wait.waiter().path() + probe.text()));
        }
    }
}
