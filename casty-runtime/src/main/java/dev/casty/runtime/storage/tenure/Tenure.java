package dev.casty.runtime.storage.tenure;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells durable actors whether their process may use a journal that several processes take turns at, as the old and the
 * new instance do during a deployment. Thread-safe.
 *
 * <p>A tenure is a period in which no other process has written. An actor {@linkplain #tryEnter enters} it before it runs
 * any code, and compares its state with the journal if the number has changed. A turn may outlast the tenure, in which
 * case the other processes keep their copies of that actor out until it has ended. Safety doesn't depend on that: the
 * journal refuses an entry whose actor another process has changed.
 *
 * <p>Actors are identified by a hash of their path. A collision only makes an actor wait.
 */
public final class Tenure {
    /** Stands for the time in which another process may write. */
    public static final long NONE = 0;

    /** Below the default ask timeout, because a message of another process waits this long. */
    private static final long MAX_CALLBACK_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Map<Object, Integer> turns = new ConcurrentHashMap<>();
    private final Map<Object, Pinned> pinned = new ConcurrentHashMap<>();
    private final Set<Runnable> waiters = ConcurrentHashMap.newKeySet();
    private volatile Set<Integer> excluded = Set.of();
    private volatile Set<Integer> busyElsewhere = Set.of();
    private volatile long current = NONE;
    private volatile boolean isYielding;
    private volatile boolean hasOthers;
    private volatile Runnable onChange = () -> {};
    private volatile Runnable onEnd = () -> {};
    private long last = NONE;

    /** Why an actor stays busy between its turns. */
    public enum Pin {
        NONE,

        /** A callback is outstanding. This pin expires, because the callback may depend on the other process. */
        AWAITING_CALLBACK,

        /** A callback has run, and the messages that it has sent to its own actor are still to be handled. */
        FINISHING_CALLBACK
    }

    private static final class Pinned {
        final int actor;
        volatile boolean isFinishing;

        /** When this pin first kept another process out. Confined to the journal's thread. */
        @Nullable
        Long listedAt;

        Pinned(int actor, boolean isFinishing) {
            this.actor = actor;
            this.isFinishing = isFinishing;
        }

        boolean holdsAt(long now) {
            if (listedAt == null) {
                listedAt = now;
            }
            return isFinishing || now - listedAt < MAX_CALLBACK_WAIT_NANOS;
        }
    }

    // ---- for actors

    /** Returns the number of the current tenure, or {@link #NONE}. */
    public long current() {
        return current;
    }

    /** Whether another process is running on the same journal. */
    public boolean hasOthers() {
        return hasOthers;
    }

    /** Whether an actor that has entered this tenure may begin another message. */
    public boolean isOpen(long number, Object key, String path) {
        return !isYielding && current == number && !isExcluded(key, path);
    }

    /** A pin that doesn't expire must not wait, because after an eviction two processes may both have one. */
    private boolean isExcluded(Object key, String path) {
        if (!excluded.contains(path.hashCode())) {
            return false;
        }
        var pin = pinned.get(key);
        return pin == null || !pin.isFinishing;
    }

    /** Whether an entry of this actor would make the journal refuse the change of a turn that another process is running. */
    public boolean isBusyElsewhere(Object key, String path) {
        return busyElsewhere.contains(path.hashCode()) && isExcluded(key, path);
    }

    /** Returns the current number, in which case {@link #leave} must follow with the same key, or {@link #NONE}. */
    public long tryEnter(Object key, String path) {
        turns.put(key, path.hashCode()); // first, so that either the journal sees this turn or the turn sees the flag
        long number = isYielding ? NONE : current;
        if (number == NONE || isExcluded(key, path)) {
            leave(key);
            return NONE;
        }
        return number;
    }

    public void leave(Object key) {
        turns.remove(key);
    }

    /** Replaces an actor's pin. Its age is only reset by {@link Pin#NONE}, so that a series of callbacks expires too. */
    public void pin(Object key, String path, Pin pin) {
        boolean isFinishing = pin == Pin.FINISHING_CALLBACK;
        if (pin == Pin.NONE) {
            pinned.remove(key);
        } else {
            pinned.computeIfAbsent(key, any -> new Pinned(path.hashCode(), isFinishing)).isFinishing = isFinishing;
        }
    }

    /** Asks for the journal until {@link #endWait}. The callback runs whenever another attempt to enter may succeed. */
    public void beginWait(Runnable wakeUp) {
        waiters.add(wakeUp);
    }

    public void endWait(Runnable wakeUp) {
        waiters.remove(wakeUp);
    }

    /** Sets the tasks that run when a tenure with a new number begins, and when any ends. They must not block. */
    public void listen(Runnable whenChanged, Runnable whenEnded) {
        onChange = whenChanged;
        onEnd = whenEnded;
    }

    // ---- for the journal, on one thread at a time

    public void setHasOthers(boolean areRunning) {
        hasOthers = areRunning;
    }

    public boolean isWanted() {
        return !waiters.isEmpty();
    }

    /**
     * Sets the actors that must not begin a message.
     *
     * @param inOtherProcesses those that are busy in another process
     * @param resting those that only leave time to the other processes
     */
    public void exclude(Set<Integer> inOtherProcesses, Set<Integer> resting) {
        busyElsewhere = inOtherProcesses;
        var actors = new HashSet<>(inOtherProcesses);
        actors.addAll(resting);
        if (!actors.equals(excluded)) {
            excluded = actors;
            waiters.forEach(Runnable::run);
        }
    }

    /** Begins a tenure, or resumes the last one if no other process has written since. */
    public void begin(boolean othersHaveWritten) {
        boolean isNew = othersHaveWritten || last == NONE;
        last += isNew ? 1 : 0;
        current = last;
        isYielding = false;
        waiters.forEach(Runnable::run);
        if (isNew) {
            onChange.run();
        }
    }

    /** Keeps further turns out. */
    public void beginYield() {
        isYielding = true;
    }

    /** Returns the actors that are in a turn. */
    public Set<Integer> turns() {
        return new HashSet<>(turns.values());
    }

    /**
     * Returns the actors that are in a turn or pinned. A pin ages from the first call that sees it.
     *
     * @param now in nanoseconds
     */
    public Set<Integer> busy(long now) {
        var busy = new HashSet<>(turns.values()); // first, because a turn pins its actor before it leaves
        for (var each : pinned.values()) {
            if (each.holdsAt(now)) {
                busy.add(each.actor);
            }
        }
        return busy;
    }

    /** Must be called before another process can write. */
    public void end() {
        if (current != NONE) {
            current = NONE;
            onEnd.run();
        }
    }
}
