package dev.casty.runtime.storage.tenure;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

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

    private final Map<Object, Integer> turns = new ConcurrentHashMap<>();
    private final Map<Object, Integer> pinned = new ConcurrentHashMap<>();
    private final Set<Runnable> waiters = ConcurrentHashMap.newKeySet();
    private volatile Set<Integer> excluded = Set.of();
    private volatile long current = NONE;
    private volatile boolean isYielding;
    private volatile Runnable onChange = () -> {};
    private volatile Runnable onEnd = () -> {};
    private long last = NONE;

    // ---- for actors

    /** Returns the number of the current tenure, or {@link #NONE}. */
    public long current() {
        return current;
    }

    /** Whether an actor that has entered this tenure may begin another message. */
    public boolean isOpen(long number, Object key, String path) {
        return !isYielding && current == number && !isExcluded(key, path);
    }

    /** After an eviction, two processes may have pinned the same actor, and must not wait for each other. */
    private boolean isExcluded(Object key, String path) {
        return excluded.contains(path.hashCode()) && !pinned.containsKey(key);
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

    /** Sets whether an actor stays busy between its turns, because it has work in progress that a restart would lose. */
    public void pin(Object key, String path, boolean isPinned) {
        if (isPinned) {
            pinned.put(key, path.hashCode());
        } else {
            pinned.remove(key);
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

    public boolean isWanted() {
        return !waiters.isEmpty();
    }

    /** Sets the actors that must not begin a message, such as those whose turn in another process has yet to end. */
    public void exclude(Set<Integer> actors) {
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

    public boolean hasTurns() {
        return !turns.isEmpty();
    }

    /** Returns the actors that are in a turn or pinned. */
    public Set<Integer> busy() {
        var busy = new HashSet<>(turns.values()); // first, because a turn pins its actor before it leaves
        busy.addAll(pinned.values());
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
