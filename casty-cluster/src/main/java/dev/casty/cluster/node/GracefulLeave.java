package dev.casty.cluster.node;

import dev.casty.cluster.IncompleteHandoverException;
import dev.casty.cluster.sharding.Handover;
import dev.casty.cluster.transport.Loop;
import dev.casty.runtime.actor.host.HostedSystem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Takes a node out of a running cluster gracefully. The node remains a member until the last step:
 *
 * <ol>
 *   <li>Its replicated actors finish their work and move to other nodes, and so do its replicas and its seat as a
 *       founder; see {@link Handover}.
 *   <li>It forwards late messages, and relays their replies.
 *   <li>Its remaining actors process their queued messages and stop.
 *   <li>It relays the watches of other nodes until those nodes watch the actors' new owners directly.
 * </ol>
 *
 * <p>The methods block, and any thread but the event loop may call them.
 */
final class GracefulLeave {
    private static final Logger LOG = LoggerFactory.getLogger(GracefulLeave.class);

    /** The timeout of each final step, such as flushing the links or waiting for replies to forwarded asks. */
    private static final long STEP_TIMEOUT_NANOS = 5_000_000_000L;

    private final NodeComponents wiring;
    private final Loop loop;
    private final HostedSystem local;
    private final AtomicReference<@Nullable Handover> handover = new AtomicReference<>();
    private volatile @Nullable String problem;

    GracefulLeave(NodeComponents wiring) {
        this.wiring = wiring;
        loop = wiring.loop;
        local = wiring.local;
    }

    /** Returns what the other nodes lacked at the end of the last attempt to leave, and what to do about it. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Throws if too few nodes would remain, before anything has changed. */
    void requireEnoughNodes() {
        var obstacles = handover().map(each -> describe(each::obstacles)).orElse(List.of());
        if (!obstacles.isEmpty()) {
            throw new IncompleteHandoverException(wiring.self.address() + " keeps running, because "
                    + String.join("; and ", obstacles) + ". Start another node with a journal first");
        }
    }

    /** Waits until the other nodes no longer need this node. Throws if they still do when the timeouts expire. */
    void runSafely() {
        run(risks -> {
            problem = wiring.self.address() + " can't leave safely yet: " + risks + ". It keeps running and continues"
                    + " the handover. Make sure that enough other nodes are running and reachable, and try again";
            throw new IncompleteHandoverException(problem);
        });
    }

    /** Waits until the other nodes no longer need this node. Logs it if they still do when the timeouts expire. */
    void run() {
        run(risks -> {
            boolean isTimeout = !risks.isInherent();
            problem = wiring.self.address()
                    + (isTimeout
                            ? " is stopping before its handover to other nodes is complete: "
                            : " is stopping, but ")
                    + risks + ". Keep its journal, and start the node again if actors are unavailable";
            LOG.atLevel(isTimeout ? Level.ERROR : Level.WARN).log("{}", problem);
        });
    }

    /**
     * The risks of stopping now.
     *
     * @param isInherent whether the handover has done all it can, and too few nodes remain
     */
    private record Risks(List<String> all, boolean isInherent) {
        @Override
        public String toString() {
            return String.join("; and ", all);
        }
    }

    private void run(Consumer<Risks> onRisks) {
        problem = null;
        long workDeadline = local.nanoTime() + wiring.settings.drainTimeoutNanos();
        boolean isLast = hasNoSuccessor();
        if (!isLast) {
            handover().ifPresent(each -> handOver(each, workDeadline, onRisks));
        }
        wiring.markLeaving();
        local.stopActors(Math.max(0, workDeadline - local.nanoTime()));
        if (isLast && !wiring.mode.hasFounders() && wiring.roles.isMain()) {
            resign();
        }
        if (!await(STEP_TIMEOUT_NANOS, this::handOverUnownedStates) && !isAlone()) {
            onRisks.accept(new Risks(List.of("other nodes may lack the latest changes of its ONE actors"), false));
        }
        wiring.await(STEP_TIMEOUT_NANOS, () -> !wiring.watches.hasRelays() || isAlone());
        await(STEP_TIMEOUT_NANOS, flushed -> {
            wiring.watches.abandonRelays();
            flushLinks(flushed);
        });
    }

    private void handOverUnownedStates(Runnable onDone) {
        wiring.sharding.announceLeaving();
        wiring.sharding.storage().handover().handOverUnownedStates(onDone);
    }

    private Optional<Handover> handover() {
        var owners = wiring.sharding.owners();
        if (owners != null && wiring.roles.isMain()) {
            handover.compareAndSet(null, new Handover(wiring.sharding, owners));
        }
        return Optional.ofNullable(handover.get());
    }

    private void handOver(Handover running, long workDeadline, Consumer<Risks> onRisks) {
        long takeoverNanos = wiring.settings.takeoverNanos();
        await(STEP_TIMEOUT_NANOS, started -> {
            wiring.sharding.actors().beginLeave();
            running.start();
            started.run();
        });
        BooleanSupplier isOver = () -> running.isFinished() || hasNoSuccessor();
        if (!wiring.await(workDeadline + takeoverNanos - local.nanoTime(), isOver)) {
            awaitWhileProgressing(running, takeoverNanos, isOver);
        }
        boolean isFinished = running.isFinished();
        var risks = hasNoSuccessor() ? List.<String>of() : describe(running::risks);
        if (!risks.isEmpty()) {
            onRisks.accept(new Risks(risks, isFinished));
        }
        if (!running.isFinished() && !hasNoSuccessor()) {
            resign();
            loop.execute(wiring.sharding::announceLeaving);
        }
        awaitLastMessages();
    }

    /** Extends the timeout, because stopping would waste a handover that is only slow. It has finitely many steps. */
    private void awaitWhileProgressing(Handover running, long idleNanos, BooleanSupplier isOver) {
        LongSupplier nanosLeft = () -> running.progressAt() + idleNanos - loop.nanoTime();
        if (nanosLeft.getAsLong() > 0) {
            LOG.warn(
                    "{} needs longer than leaveTimeout for its handover, and continues while that makes progress: {}."
                            + " If it is killed now, keep its journal",
                    wiring.self.address(),
                    new Risks(describe(running::risks), false));
        }
        while (nanosLeft.getAsLong() > 0 && !isOver.getAsBoolean()) {
            wiring.await(nanosLeft.getAsLong(), isOver);
        }
    }

    /** Evaluates a description on the event loop. No response is a risk in itself. */
    private List<String> describe(Supplier<List<String>> description) {
        var result = new CompletableFuture<List<String>>();
        loop.execute(() -> result.complete(description.get()));
        wiring.await(STEP_TIMEOUT_NANOS, result::isDone);
        return result.getNow(
                List.of("its event loop is stalled, so it may still have replicas or a vote that is needed"));
    }

    /**
     * Returns whether no node is left to take over the shards. Their actors then resume from the journals at the next
     * start.
     */
    private boolean hasNoSuccessor() {
        return isAlone() || wiring.roles.isOnlyMain();
    }

    /** Returns whether no other node is left, or another thread has closed this node. */
    private boolean isAlone() {
        return wiring.view.isAlone() || wiring.isClosing();
    }

    /** Releases the lease, so that the next owner need not wait for it to expire. */
    private void resign() {
        var resigned = new AtomicBoolean();
        loop.execute(() -> wiring.sharding.resign(() -> resigned.set(true)));
        wiring.await(STEP_TIMEOUT_NANOS, resigned::get);
    }

    private void awaitLastMessages() {
        await(STEP_TIMEOUT_NANOS, this::flushLinks);
        long deadline = local.nanoTime() + STEP_TIMEOUT_NANOS;
        long lastAsk = wiring.pending.last();
        wiring.await(STEP_TIMEOUT_NANOS, () -> wiring.isDrained(lastAsk));
        // Asks that were waiting for their actor's new location have been forwarded only now. The barriers behind them
        // are reached when they have been handled, which is before their changes are durable and their replies sent.
        long lastForwarded = wiring.pending.last();
        wiring.await(deadline - local.nanoTime(), () -> wiring.pending.isAnswered(lastForwarded));
    }

    /** Runs a task once all messages in flight to and from the other nodes have arrived. Runs on the event loop. */
    private void flushLinks(Runnable onFlushed) {
        var links = wiring.view.others().stream().map(wiring.links::to).toList();
        wiring.barriers.flush(links, onFlushed);
    }

    /** Starts a task on the event loop and waits for it. Returns false on timeout, or if no other node is left. */
    private boolean await(long nanos, Consumer<Runnable> task) {
        var done = new AtomicBoolean();
        loop.execute(() -> task.accept(() -> done.set(true)));
        return wiring.await(nanos, () -> done.get() || isAlone()) && done.get();
    }
}
