package dev.casty.runtime.cell;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.runtime.durable.DeferredEffects;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Extends the rollback of a handler to its callbacks, timers, watches and children, which might otherwise pay or refund what it
 * never took. What can't be undone exactly is undone by a restart, from which the start hook rebuilds it. This applies with
 * version 2 of the defaults, and in a transaction.
 */
final class Rollbacks {
    private Rollbacks() {}

    private record Either(Runnable onRelease, Runnable onRollback, boolean mayReleaseEarly) implements DeferredEffect {
        @Override
        public void release() {
            onRelease.run();
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            onRollback.run();
        }
    }

    /** How to undo one handler's changes outside of its state. */
    private static final class UndoLog implements DeferredEffect {
        /** Latest first. */
        final Deque<Runnable> steps = new ArrayDeque<>(1);

        boolean needsRestart;

        @Override
        public void release() {}

        @Override
        public void refuse(String reason, Throwable cause) {
            steps.forEach(Runnable::run);
        }
    }

    private static boolean apply(Cell cell) {
        return cell.isHolding() && (cell.type().hasLosslessDefaults() || CellTransaction.isHeld(cell));
    }

    private static DeferredEffects effectsOf(Cell cell) {
        return Objects.requireNonNull(cell.persistence(), "persistence").effects();
    }

    private static @Nullable UndoLog logIfAny(Cell cell) {
        return (UndoLog) effectsOf(cell).findHeld(each -> each instanceof UndoLog);
    }

    private static UndoLog logOf(Cell cell) {
        var log = logIfAny(cell);
        if (log == null) {
            log = new UndoLog();
            cell.hold(log);
        }
        return log;
    }

    static void undo(Cell cell, Runnable step) {
        if (apply(cell)) {
            logOf(cell).steps.addFirst(step);
        }
    }

    /** Called for a change of the timers or children, whose handles may be in fields that no rollback restores. */
    static void undoByRestart(Cell cell) {
        if (apply(cell)) {
            logOf(cell).needsRestart = true;
        }
    }

    /** Returns the handle of a timer that has just been started. */
    static Cancellable follow(Cell cell, Timer timer, Class<?> message) {
        if (!apply(cell)) {
            return timer;
        }
        if (!repeatsCurrent(cell, message)) {
            undoByRestart(cell);
        }
        return () -> {
            if (cell.isOnOwnThread() && timer.isPending() && !repeatsCurrent(cell, message)) {
                undoByRestart(cell);
                undo(cell, timer::undoCancellation);
            }
            timer.cancel();
        };
    }

    /** A timer that repeats the current message stays, so that a refusal doesn't end or restart a periodic job. */
    private static boolean repeatsCurrent(Cell cell, Class<?> message) {
        return message.isInstance(cell.current());
    }

    /** Whether a rollback of the running handler must replace the instance. */
    static boolean needRestart(Cell cell) {
        var log = apply(cell) ? logIfAny(cell) : null;
        return log != null && log.needsRestart;
    }

    /** Called before each change of the receive timeout. */
    static void restoreReceiveTimeout(Cell cell) {
        var before = cell.hasCold() ? cell.cold().receiveTimeout : null;
        undo(cell, () -> {
            if (cell.isRunning()) {
                Lifecycle.cancelReceiveTimeout(cell.cold());
                cell.cold().receiveTimeout = before == null ? null : before.startAgain(cell);
            }
        });
    }

    /** Cancels a callback, unless it waits for an ask that a blocking one has sent, and that no rollback takes back. */
    static void cancel(Cell cell, Continuation<?, ?> callback, CompletionStage<?> stage) {
        if (!apply(cell)) {
            return;
        }
        boolean isHeld = FutureAsk.isHeldFor(stage);
        boolean isSent =
                FutureAsk.isSourceOf(stage) && !isHeld && effectsOf(cell).hasReleasedEarly();
        if (!isSent) {
            cell.hold(new Either(() -> {}, callback::cancel, isHeld));
        }
    }

    /** Launches a child when the handler's messages are sent. After a rollback, it stops without ever having an instance. */
    static void launch(Cell parent, Cell child, @Nullable Cell predecessor) {
        if (!apply(parent)) {
            start(child, predecessor);
            return;
        }
        Runnable launch = () -> start(child, predecessor);
        Runnable discard = () -> {
            child.cold().isDiscarded = true;
            child.requestStop();
            launch.run();
        };
        undoByRestart(parent);
        parent.hold(new Either(launch, discard, true));
    }

    private static void start(Cell child, @Nullable Cell predecessor) {
        if (predecessor == null) {
            child.start();
        } else {
            child.startAfter(predecessor);
        }
    }
}
