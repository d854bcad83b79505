package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.transaction.HoldRequest.Attempt;
import dev.casty.runtime.durable.transaction.HoldRequest.Grant;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.telemetry.MessageInfo;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an actor in one turn while it serves a transaction. Nothing else can run in the actor or write its state in the
 * meantime, whether it is a message, a snapshot, bookkeeping, a repair or a stop. This class waits for the steps, and decides
 * when to give up on the coordinator. {@link HeldState} performs them.
 *
 * <p>Confined to the actor's thread, except for {@link #submit} and {@link #check}.
 */
final class Hold {
    /** A prepared participant waits this much longer, because giving up restarts the other actors of its shard too. */
    private static final long COMMIT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Holds holds;
    private final Turn turn;
    private final HeldState state;
    final String coordinator;
    private final long deadlineNanos;
    private final Thread thread = Thread.currentThread();
    private volatile boolean isCheckDue;

    // Guarded by this object's lock.
    private final Queue<Request> requests = new ArrayDeque<>(2);
    private boolean isClosed;

    private record Request(Portable<Step> step, CompletableFuture<Portable<StepResult>> result) {}

    Hold(
            Holds holds,
            Turn turn,
            Supplier<ActorEffects> effects,
            @Nullable BooleanSupplier start,
            Attempt attempt,
            long nanosLeft) {
        this.holds = holds;
        this.turn = turn;
        coordinator = attempt.coordinator();
        deadlineNanos = holds.waits.nanoTime() + nanosLeft;
        state = new HeldState(holds, turn, effects, start, attempt, deadlineNanos);
    }

    /** Queues a step. Thread-safe. */
    CompletableFuture<Portable<StepResult>> submit(Portable<Step> step) {
        var request = new Request(step, new CompletableFuture<>());
        synchronized (this) {
            if (isClosed) {
                return CompletableFuture.failedFuture(new IllegalStateException(Holds.LOST));
            }
            requests.add(request);
        }
        holds.system.dispatcher().unpark(thread);
        return request.result();
    }

    /** Makes the participant check whether it has to give up. Thread-safe. */
    void check() {
        isCheckDue = true;
        holds.system.dispatcher().unpark(thread);
    }

    void run(Ask ask, Portable<Step> first, boolean hasRoom) {
        try {
            if (ask.isDone() || isOverdue(0)) {
                return; // the coordinator has given up
            }
            var obstacle = hasRoom ? state.begin() : lackOfRoom();
            var result = obstacle == null ? perform(first) : portable(new Step.Wait(), obstacle);
            if (ask.complete(new Grant(holds.node, result))) {
                serve();
            }
        } finally {
            close();
            state.giveUp();
        }
    }

    private Failed lackOfRoom() {
        return new Failed(
                Kind.TEMPORARY,
                path() + " can't be held, because the states that transactions hold on its node would exceed "
                        + (Holds.MAX_HELD_BYTES >> 20) + " MiB, a quarter of the heap",
                null);
    }

    private void serve() {
        while (!state.hasEnded()) {
            var request = take();
            if (request == null) {
                return;
            }
            request.result().complete(perform(request.step()));
        }
    }

    private Portable<StepResult> perform(Portable<Step> encoded) {
        Step step;
        try {
            step = encoded.value(bytes -> format().readStep(bytes, this::contentOf));
        } catch (RuntimeException e) { // from a codec, or from the constructor of the message
            state.giveUp();
            return portable(new Step.Wait(), failure("can't read the message", e));
        }
        return portable(step, state.perform(step));
    }

    /** A result for another node is encoded here, where a failure can still be reported. */
    private Portable<StepResult> portable(Step step, StepResult result) {
        var portable = new Portable<>(result, each -> format().write(step, each));
        try {
            return isLocal() ? portable : new Portable<>(portable.bytes());
        } catch (RuntimeException e) { // from a codec
            return new Portable<>(format().write(step, failure("can't send its reply", e)));
        }
    }

    private Failed failure(String problem, RuntimeException cause) {
        return new Failed(Kind.PERMANENT, path() + " " + problem + ": " + Descriptions.describe(cause), cause);
    }

    private Object contentOf(Object message, Map<String, String> headers, boolean isConverted) {
        var listeners = holds.system.listeners().messages();
        var content = Objects.requireNonNullElse(
                listeners == null ? null : listeners.arrived(MessageInfo.Kind.ASK, turn.actor(), message, headers),
                message);
        return isConverted ? ObservedMessage.converted(content, turn.actor(), holds.system.clock()) : content;
    }

    /** Returns null if the participant has to give up. */
    private @Nullable Request take() {
        while (true) {
            var request = poll();
            if (request != null) {
                return request;
            }
            boolean isInterrupted = Thread.interrupted();
            if (isInterrupted || isCheckDue) {
                isCheckDue = false;
                if (mustGiveUp(isInterrupted)) {
                    return null;
                }
            }
            holds.system.dispatcher().park(Long.MAX_VALUE);
        }
    }

    private synchronized @Nullable Request poll() {
        return requests.poll();
    }

    /** A coordinator in this process reports the outcome in any case, and a single process has no token to fence it off with. */
    private boolean mustGiveUp(boolean isInterrupted) {
        if (!state.endsWhenQueued() && turn.persistence().ownership().lost() != null) {
            return true;
        } else if (state.hasEntries() && isLocal()) {
            return false;
        }
        return isInterrupted || !holds.isLive(coordinator) || isOverdue(state.isPrepared() ? COMMIT_GRACE_NANOS : 0);
    }

    private boolean isOverdue(long graceNanos) {
        return holds.waits.nanoTime() - deadlineNanos >= graceNanos;
    }

    private void close() {
        synchronized (this) {
            isClosed = true;
        }
        for (var request = poll(); request != null; request = poll()) {
            request.result().completeExceptionally(new IllegalStateException(Holds.LOST));
        }
    }

    private boolean isLocal() {
        return coordinator.equals(holds.node);
    }

    private StepFormat format() {
        return holds.formatOf(turn.actor().actorType(), path());
    }

    private String path() {
        return turn.actor().path();
    }
}
