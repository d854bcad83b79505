package dev.casty.runtime.storage.tenure;

import dev.casty.runtime.actor.host.OtherRelease;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells durable actors whether their process may use a journal that several processes take turns at, as the old and the
 * new instance do during a deployment. Thread-safe.
 *
 * <p>A tenure is a period in which no other process has written. An actor {@linkplain #enter enters} it before it
 * acts, and compares its state with the journal if the number has changed. A turn may outlast the tenure, in which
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
    private final Map<Object, Waiter> waiters = new ConcurrentHashMap<>();
    private final Map<Object, Runnable> endWatchers = new ConcurrentHashMap<>();

    /** The actors that have waited for this tenure, and have yet to use it, and the running transactions. */
    private final Set<Object> resuming = ConcurrentHashMap.newKeySet();

    private volatile Set<Integer> excluded = Set.of();
    private volatile Set<Integer> busyElsewhere = Set.of();
    private volatile long current = NONE;
    private volatile boolean isEnding;
    private volatile boolean isYielding;
    private volatile long expiryNanos;
    private volatile boolean isClosed;
    private volatile boolean hasResigned;
    private volatile @Nullable OtherInstances others;
    private volatile Consumer<Change> listener = change -> {};
    private long last = NONE;

    /** An event that concerns the whole actor system. */
    public enum Change {
        BEGUN,
        ENDED,
        OTHER_INSTANCES
    }

    private record Waiter(BooleanSupplier isAdmitted, Runnable wakeUp) {}

    /** Why an actor stays busy between its turns. */
    public enum Pin {
        NONE,

        /** A callback is outstanding. This pin expires, because the callback may depend on the other process. */
        AWAITING_CALLBACK,

        /** The actor has yet to handle the message for which it has started, or those that a callback has sent to it. */
        FINISHING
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

    /** Returns the number of the current tenure, or {@link #NONE}. A paused process notices by its own clock that the lease has expired. */
    public long current() {
        return System.nanoTime() - expiryNanos < 0 ? current : NONE;
    }

    /** Whether no other process is known to have run since this tenure began, although its lease may have expired. */
    public boolean isUncontested(long number) {
        return number == current && others == null;
    }

    /** Returns null if no other process is running on the journal. */
    public @Nullable OtherInstances others() {
        return others;
    }

    public List<? extends OtherRelease> otherReleases() {
        var known = others;
        return known == null ? List.of() : known.releases();
    }

    /** Whether another instance does the background work of the class with this stable name. */
    public boolean isSuperseded(String actorClass) {
        var known = others;
        return known != null && known.areInChargeOf(actorClass);
    }

    /** Like {@link #isSuperseded}, and has the lease passed to that instance. */
    public boolean summonIfSuperseded(String actorClass) {
        var known = others;
        return known != null && known.summonFor(actorClass);
    }

    /** Returns the current number if an actor may begin to act, and otherwise {@link #NONE}. */
    public long admission(Object key, String path) {
        long number = isYielding ? NONE : current();
        return isExcluded(key, path) ? NONE : number;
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

    /** Begins a turn. Must precede {@link #admission}, so that either a yielding journal sees the turn, or the turn is kept out. */
    public void enter(Object key, String path) {
        turns.put(key, path.hashCode());
    }

    public void leave(Object key) {
        turns.remove(key);
    }

    /** Replaces an actor's pin. Its age is only reset by {@link Pin#NONE}, so that a series of callbacks expires too. */
    public void pin(Object key, String path, Pin pin) {
        boolean isFinishing = pin == Pin.FINISHING;
        if (pin == Pin.NONE) {
            pinned.remove(key);
        } else {
            pinned.computeIfAbsent(key, _ -> new Pinned(path.hashCode(), isFinishing)).isFinishing = isFinishing;
        }
    }

    /** Asks for the lease. The task must not block, and runs once when the actor is admitted or the journal has stopped. */
    public void request(Object key, String path, Runnable wakeUp) {
        add(key, new Waiter(() -> admission(key, path) != NONE, wakeUp));
    }

    /**
     * Like {@link #request}, for a transaction, which must not begin unless it can get all of its actors. It would otherwise keep the first ones
     * from every instance while it waits. {@link #forget} must follow its end.
     */
    public void requestAll(Object key, List<String> paths, Runnable wakeUp) {
        add(key, new Waiter(() -> !isEnding && paths.stream().allMatch(each -> admission(key, each) != NONE), () -> {
            resuming.add(key);
            wakeUp.run();
        }));
    }

    private void add(Object key, Waiter waiter) {
        waiters.put(key, waiter);
        wakeIfAdmitted(key, waiter);
    }

    private void wakeIfAdmitted(Object key, Waiter waiter) {
        if ((isClosed || waiter.isAdmitted().getAsBoolean()) && waiters.remove(key, waiter)) {
            waiter.wakeUp().run();
        }
    }

    /** Notes that an actor has got the turn for which it has asked. */
    public void resumed(Object key) {
        resuming.remove(key);
    }

    /** Runs a short task once, when the tenure with this number is over. */
    public void whenOver(long number, Object key, Runnable task) {
        endWatchers.put(key, task);
        if (number != current) {
            notifyOfEnd(key, task);
        }
    }

    private void notifyOfEnd(Object key, Runnable task) {
        if (endWatchers.remove(key, task)) {
            task.run();
        }
    }

    /** Drops an actor's tasks for {@link #request} and {@link #whenOver}. */
    public void forget(Object key) {
        resuming.remove(key);
        waiters.remove(key);
        endWatchers.remove(key);
    }

    /** Leaves the background work to any other instance, because this one is shutting down. */
    public void resign() {
        hasResigned = true;
    }

    /** Sets the listener, which must not block. */
    public void listen(Consumer<Change> next) {
        listener = next;
    }

    // ---- for the journal, on one thread at a time

    public void setOthers(@Nullable OtherInstances running) {
        others = running;
        listener.accept(Change.OTHER_INSTANCES);
    }

    /** Sets the {@link System#nanoTime} before which no other process can take the lease. */
    public void extendUntil(long nanos) {
        expiryNanos = nanos;
        wakeAdmitted();
    }

    /** Whether an actor or a transaction that has asked for this tenure still needs it. */
    public boolean isInUse() {
        return !resuming.isEmpty();
    }

    public boolean hasResigned() {
        return hasResigned;
    }

    public boolean isWanted() {
        return !waiters.isEmpty();
    }

    /**
     * Sets the actors that must not begin a turn. {@link #extendUntil} wakes the others.
     *
     * @param inOtherProcesses those that are busy in another process
     * @param resting those that only leave time to the other processes
     */
    public void exclude(Set<Integer> inOtherProcesses, Set<Integer> resting) {
        busyElsewhere = inOtherProcesses;
        var actors = new HashSet<>(inOtherProcesses);
        actors.addAll(resting);
        excluded = actors;
    }

    private void wakeAdmitted() {
        waiters.forEach((key, waiter) -> {
            if (waiter.isAdmitted().getAsBoolean()) {
                resuming.add(key);
            }
            wakeIfAdmitted(key, waiter);
        });
    }

    /** Begins a tenure, or resumes the last one if no other process has written since. */
    public void begin(boolean othersHaveWritten) {
        last += othersHaveWritten || last == NONE ? 1 : 0;
        resuming.clear();
        current = last;
        isEnding = false;
        isYielding = false;
        wakeAdmitted();
        listener.accept(Change.BEGUN);
    }

    /** Keeps further transactions out. */
    public void announceYield() {
        isEnding = true;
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
            endWatchers.forEach(this::notifyOfEnd);
            listener.accept(Change.ENDED);
        }
    }

    /** Wakes the actors that wait for a journal which has stopped for good. */
    public void close() {
        isClosed = true;
        end();
        wakeAdmitted();
    }
}
