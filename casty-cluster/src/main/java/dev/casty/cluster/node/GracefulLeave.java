package dev.casty.cluster.node;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.HostedSystem;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a node out of a running cluster gracefully. The node remains a member until the last step:
 *
 * <ol>
 *   <li>Its replicated actors finish their work and move to other nodes.
 *   <li>If it is a founder, it hands its seat to a node that stays, or shrinks the set of founders.
 *   <li>It forwards late messages, and relays their replies.
 *   <li>Its remaining actors process their queued messages and stop.
 * </ol>
 */
final class GracefulLeave {
    private static final Logger LOG = LoggerFactory.getLogger(GracefulLeave.class);

    private static final long POLL_NANOS = 1_000_000;

    /** The timeout of each final step, such as flushing the links or waiting for replies to forwarded asks. */
    private static final long STEP_TIMEOUT_NANOS = 5_000_000_000L;

    private final NodeComponents wiring;
    private final Loop loop;
    private final HostedSystem local;

    GracefulLeave(NodeComponents wiring) {
        this.wiring = wiring;
        loop = wiring.loop();
        local = wiring.local();
    }

    /** Blocks until the other nodes no longer need this node, or the timeouts have expired. */
    void run() {
        long startNanos = local.nanoTime();
        long workNanos = wiring.settings().drainTimeoutNanos();
        boolean isLast = isAlone();
        if (wiring.replication().owners() != null && !isAlone()) {
            if (!await(workNanos + wiring.settings().takeoverNanos(), wiring.replication()::leave) && !isAlone()) {
                abandon();
            }
            awaitLastMessages();
        }
        wiring.markLeaving();
        local.stopActors(Math.max(0, startNanos + workNanos - local.nanoTime()));
        if (isLast && !wiring.mode().hasFounders()) {
            resign();
        }
        await(STEP_TIMEOUT_NANOS, wiring.replication()::handOverVersions);
        await(STEP_TIMEOUT_NANOS, this::flushLinks);
    }

    /** Returns whether no node is left to take over. The actors then resume from the journals at the next start. */
    private boolean isAlone() {
        return wiring.view().members().size() == 1;
    }

    /** Releases the lease, so that the next node to start need not wait for it to expire. */
    private void resign() {
        var resigned = new AtomicBoolean();
        loop.execute(() -> wiring.replication().resign(() -> resigned.set(true)));
        await(STEP_TIMEOUT_NANOS, resigned::get);
    }

    private void abandon() {
        await(
                STEP_TIMEOUT_NANOS,
                abandoned -> wiring.replication().abandon(leftBehind -> {
                    LOG.warn(
                            "{} is stopping before its handover to other nodes is complete: {}",
                            wiring.self().address(),
                            leftBehind);
                    abandoned.run();
                }));
    }

    private void awaitLastMessages() {
        await(STEP_TIMEOUT_NANOS, this::flushLinks);
        long deadline = local.nanoTime() + STEP_TIMEOUT_NANOS;
        long lastAsk = wiring.pending().last();
        await(STEP_TIMEOUT_NANOS, () -> wiring.isDrained(lastAsk));
        // Asks that were waiting for their actor's new location have been forwarded only now. The barriers behind them
        // are reached when they have been handled, which is before their changes are durable and their replies sent.
        long lastForwarded = wiring.pending().last();
        await(deadline - local.nanoTime(), () -> wiring.pending().isAnswered(lastForwarded));
    }

    /** Runs a task once all messages in flight to and from the other nodes have arrived. Runs on the event loop. */
    private void flushLinks(Runnable onFlushed) {
        var others = wiring.view().others();
        var remaining = new int[] {others.size() + 1};
        Runnable countDown = () -> {
            if (--remaining[0] == 0) {
                onFlushed.run();
            }
        };
        for (var each : others) {
            PeerLink link = wiring.links().to(each);
            if (!wiring.barriers().send(link, RemoteBarriers.NO_ACTOR, new Barrier(countDown))) {
                countDown.run();
            }
        }
        countDown.run();
    }

    /** Starts a task on the event loop and waits for it. Returns false on timeout, or if no other node is left. */
    private boolean await(long nanos, Consumer<Runnable> task) {
        var done = new AtomicBoolean();
        loop.execute(() -> task.accept(() -> done.set(true)));
        return await(nanos, () -> done.get() || isAlone()) && done.get();
    }

    private boolean await(long nanos, BooleanSupplier condition) {
        long deadline = local.nanoTime() + nanos;
        while (!condition.getAsBoolean()) {
            if (local.nanoTime() - deadline >= 0) {
                return false;
            }
            local.park(POLL_NANOS);
        }
        return true;
    }
}
