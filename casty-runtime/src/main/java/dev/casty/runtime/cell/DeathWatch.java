package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.runtime.actor.durability.ActionTarget;
import dev.casty.runtime.actor.event.LossLog;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.spi.GeneratedRef;
import dev.casty.telemetry.MessageInfo;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks which actors an actor watches and which actors watch it, and sends the notifications when one stops. */
final class DeathWatch {
    /** Stands for the message of a watch that the running turn ends. */
    private static final Object ENDING = new Object();

    /** Maps each watched actor to the message that announces its stop. */
    private final Map<Watchable, Object> watched = new LinkedHashMap<>();

    private final Set<Watcher> watchers = new LinkedHashSet<>();

    /** The notices in the mailbox. */
    private final Map<Watchable, Notice> queued = new HashMap<>(0);

    /** Whether a notice has ever been stashed. If not, {@link #unwatch} need not search the stash. */
    private boolean hasStashedNotice;

    private DeathWatch() {}

    private static DeathWatch of(Cell cell) {
        var cold = cell.cold();
        if (cold.deathWatch == null) {
            cold.deathWatch = new DeathWatch();
        }
        return cold.deathWatch;
    }

    private static @Nullable DeathWatch ifAny(Cell cell) {
        var cold = cell.coldIfAny();
        return cold == null ? null : cold.deathWatch;
    }

    boolean isEmpty() {
        return watched.isEmpty() && watchers.isEmpty();
    }

    // ---- watching other actors

    /** Starts watching an actor. Watching it again only replaces the message. */
    static void watch(Cell cell, ActorRef ref, Object message) {
        if (!(GeneratedRef.of(ref).target() instanceof Watchable target)) {
            throw new IllegalArgumentException(ref + " can't be watched");
        }
        var other = incarnation(target);
        if (other.equals(cell) || ref.equals(cell.ref())) {
            throw new IllegalArgumentException(
                    cell.path() + " can't watch itself, because it would have stopped before the message arrives");
        }
        change(cell, other, message);
        if (!isChild(cell, other)) {
            UnfinishedWork.started(cell, LossLog.Source.WATCH, message);
        }
    }

    /** Returns the messages of the actor's watches, except those for its children, which end with it. */
    static List<Object> messages(Cell cell) {
        var watch = ifAny(cell);
        return watch == null
                ? List.of()
                : watch.watched.entrySet().stream()
                        .filter(each -> !isChild(cell, each.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
    }

    static boolean isWatching(Cell cell) {
        var watch = ifAny(cell);
        return watch != null && !watch.watched.isEmpty();
    }

    private static boolean isChild(Cell cell, Watchable other) {
        return other instanceof Cell child && child.parent() == cell;
    }

    static void unwatch(Cell cell, ActorRef ref) {
        if (GeneratedRef.of(ref).target() instanceof Watchable target) {
            var other = incarnation(target);
            var watch = ifAny(cell);
            if (watch != null && watch.watched.containsKey(other)) {
                change(cell, other, ENDING);
            }
            cell.atEnd(ActionTarget.OTHER, () -> {
                if (watch != null && watch.watched.get(other) == ENDING) {
                    forget(cell, other);
                }
                cancelStashed(cell, other);
            });
        }
    }

    private static void change(Cell cell, Watchable other, Object message) {
        var previous = put(cell, other, message);
        cell.onRollback(ActionTarget.OTHER, () -> {
            if (previous == null) {
                forget(cell, other);
            } else if (cell.isAlive()) {
                put(cell, other, previous);
            }
        });
    }

    private static @Nullable Object put(Cell cell, Watchable other, Object message) {
        var previous = of(cell).watched.put(other, message);
        if (previous == null) {
            other.addWatcher(cell);
        }
        return previous;
    }

    private static void cancelStashed(Cell cell, Watchable other) {
        var watch = ifAny(cell);
        var stash = cell.stashIfAny();
        if (watch != null && watch.hasStashedNotice && stash != null) {
            stash.elements().forEach(each -> {
                if (each instanceof Notice notice && other.equals(notice.stopped)) {
                    cancel(cell, notice);
                }
            });
        }
    }

    private static void cancel(Cell cell, Notice notice) {
        if (cell.isHolding() && !notice.isCanceled) {
            // The notice returns if the state that no longer needed it is rolled back.
            cell.hold(DeferredEffect.of(() -> {}, (reason, cause) -> notice.restore()));
        }
        notice.isCanceled = true;
    }

    /** Resolves a path to its cell, since the path would also equal the next incarnation, which needs a new watch. */
    private static Watchable incarnation(Watchable target) {
        return target instanceof HostedPath path && path.resolve() instanceof Cell cell ? cell : target;
    }

    static void forget(Cell cell, Watchable other) {
        var watch = ifAny(cell);
        if (watch != null && watch.watched.remove(other) != null) {
            other.removeWatcher(cell);
            var notice = watch.queued.remove(other);
            if (notice != null) {
                notice.isUnwatched = true;
            }
        }
    }

    static void watchedStopped(Cell cell, Watchable other) {
        var watch = ifAny(cell);
        var message = watch == null ? null : watch.watched.get(other);
        if (message != null) {
            var notice = new Notice(cell, other, message);
            of(cell).queued.put(other, notice);
            cell.environment().host().enqueueInOrder(cell, false, () -> cell.enqueue(notice));
        }
    }

    // ---- being watched

    static void addWatcher(Cell cell, Watcher watcher) {
        if (cell.hasPassivated()) {
            cell.forwarding().addWatcher(new ForwardedWatcher(cell, watcher));
        } else if (cell.isStopped()) {
            notifyEnded(cell, watcher);
        } else {
            of(cell).watchers.add(watcher);
        }
    }

    static void removeWatcher(Cell cell, Watcher watcher) {
        if (cell.hasPassivated()) {
            cell.forwarding().removeWatcher(new ForwardedWatcher(cell, watcher));
        }
        var watch = ifAny(cell);
        if (watch != null) {
            watch.watchers.remove(watcher);
        }
    }

    /** Notifies the watchers of a stopped actor, and cancels its own watches. */
    static void terminate(Cell cell) {
        var watch = ifAny(cell);
        if (watch != null) {
            cell.cold().deathWatch = null;
            watch.watchers.forEach(watcher -> notifyEnded(cell, watcher));
            watch.watched.keySet().forEach(other -> other.removeWatcher(cell));
        }
    }

    private static void notifyEnded(Cell cell, Watcher watcher) {
        if (cell.hasMoved()) {
            watcher.watchedMoved(cell);
        } else {
            cell.environment().host().afterMessagesTo(watcher, () -> watcher.watchedStopped(cell));
        }
    }

    /** Watches the next activation of a passivated actor, and reports its stop as that of the original cell. */
    private record ForwardedWatcher(Watchable watched, Watcher watcher) implements Watcher {
        @Override
        public void watchedStopped(Watchable successor) {
            watcher.watchedStopped(watched);
        }
    }

    /** The mailbox entry that notifies a watcher of a stop. It ignores the mailbox's bound. */
    static final class Notice extends Envelope implements Input {
        private final Cell cell;
        private final Watchable stopped;
        private Object message;
        private @Nullable ObservedMessage observed;
        private boolean wasStashed;
        private boolean isCanceled;
        private boolean isUnwatched;

        private Notice(Cell cell, Watchable stopped, Object message) {
            this.cell = cell;
            this.stopped = stopped;
            this.message = message;
        }

        @Override
        public Object message() {
            return message;
        }

        @Override
        public @Nullable ObservedMessage observed() {
            return observed;
        }

        /** Ends the watch. The notice is not handled if the actor has been unwatched. */
        @Override
        public boolean admit() {
            if (wasStashed) {
                return true;
            }
            of(cell).queued.remove(stopped);
            var latest = of(cell).watched.remove(stopped);
            if (latest != null) {
                message = latest;
                observed = cell.observe(MessageInfo.Kind.NOTICE, latest);
            }
            return latest != null;
        }

        @Override
        public Object stash(Object element) {
            wasStashed = true;
            of(cell).hasStashedNotice = true;
            return this;
        }

        /** Whether its watch has ended while it was in the mailbox. */
        boolean isUnwatched() {
            return isUnwatched;
        }

        boolean wasStashed() {
            return wasStashed;
        }

        private void restore() {
            isCanceled = false;
            if (cell.ensureStash().elements().noneMatch(this::equals)) {
                cell.ensureStash().addUnstashed(this);
            }
        }

        @Override
        public boolean discardIfCanceled() {
            return isCanceled;
        }
    }
}
