package dev.casty.runtime.durable.parts;

import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores a durable actor's reminders, by name and in order of due time. Confined to the actor's thread. */
public final class Reminders implements StatePart {
    private static final String FAILURE_KEY_PREFIX = "reminder ";

    private final Map<String, Reminder> byName = HashMap.newHashMap(1);
    private final TreeSet<Reminder> inOrder = new TreeSet<>(Reminder.ORDER);
    /** The previous reminder for each name that the running handler has changed. */
    private Map<String, @Nullable Reminder> before = Collections.emptyMap();

    private boolean hasEdits;
    private long lastNumber;

    /** Replaces the earliest due time as the wake time; 0 if it doesn't. */
    private long postponedMillis;

    Reminders() {}

    /** Returns the key under which the failures of a reminder are tracked. */
    public static String failureKey(String name) {
        return FAILURE_KEY_PREFIX + name;
    }

    @Nullable
    Reminder withFailureKey(String key) {
        return key.startsWith(FAILURE_KEY_PREFIX) ? get(key.substring(FAILURE_KEY_PREFIX.length())) : null;
    }

    // ---- called by handlers

    /** Returns the reminder of this name, or null. */
    public @Nullable Reminder get(String name) {
        return byName.get(name);
    }

    /** Sets a reminder. It replaces any other of the same name, and fires after those already set for the same time. */
    public void set(String name, long dueMillis, long intervalMillis, boolean isTicking, StoredMessage message) {
        hasEdits = true;
        change(name, new Reminder(name, dueMillis, intervalMillis, isTicking, message, ++lastNumber));
    }

    /** Moves a repeating reminder to its first tick after now, and returns the number of ticks that it skips. */
    public long skipTo(Reminder repeating, long nowMillis) {
        long ticks = Math.floorDiv(nowMillis - repeating.dueMillis(), repeating.intervalMillis()) + 1;
        if (ticks != 0) {
            long dueMillis = repeating.dueMillis() + ticks * repeating.intervalMillis();
            change(repeating.name(), repeating.at(dueMillis, ++lastNumber));
        }
        return ticks;
    }

    public Stream<Reminder> all() {
        return inOrder.stream();
    }

    /** Returns the reminders that are {@linkplain Reminder#isTicking ticking}. */
    public Stream<Reminder> ticking() {
        return inOrder.stream().filter(Reminder::isTicking);
    }

    /** Returns the time of the first reminder that is not due yet, or {@link WakeTime#NEVER}. */
    public long nextAfter(long nowMillis) {
        for (var each : inOrder) {
            if (each.dueMillis() > nowMillis) {
                return each.dueMillis();
            }
        }
        return WakeTime.NEVER;
    }

    /** Cancels a reminder, and returns whether it existed. */
    public boolean cancel(String name) {
        hasEdits |= byName.containsKey(name);
        return byName.containsKey(name) && change(name, null);
    }

    private boolean change(String name, @Nullable Reminder current) {
        before = before.isEmpty() ? LinkedHashMap.newLinkedHashMap(1) : before;
        var first = before.containsKey(name) ? before.remove(name) : byName.get(name);
        before.put(name, first); // moved to the end, because an entry lists reminders in firing order
        replace(name, current);
        return true;
    }

    private void replace(String name, @Nullable Reminder current) {
        postponedMillis = 0;
        var previous = current == null ? byName.remove(name) : byName.put(name, current);
        if (previous != null) {
            inOrder.remove(previous);
        }
        if (current != null) {
            inOrder.add(current);
        }
    }

    /** Merges the reminders of another version of the state, name by name. See {@link Reminder#merge}. */
    void merge(Reminders base, Reminders theirs) {
        var names = new TreeSet<>(byName.keySet());
        names.addAll(theirs.byName.keySet());
        for (var name : names) {
            var ours = byName.get(name);
            var merged = Reminder.merge(base.byName.get(name), ours, theirs.byName.get(name));
            if (merged != ours) {
                change(name, merged == null ? null : merged.numbered(++lastNumber));
            }
        }
    }

    // ---- firing

    /** Returns the earliest due reminder that the predicate accepts, or null. */
    public @Nullable Reminder due(long nowMillis, Predicate<Reminder> mayFire) {
        for (var each : inOrder) {
            if (each.dueMillis() > nowMillis) {
                return null;
            } else if (mayFire.test(each)) {
                return each;
            }
        }
        return null;
    }

    /** Whether this reminder has been neither canceled nor replaced. */
    public boolean contains(Reminder reminder) {
        return byName.get(reminder.name()) == reminder;
    }

    /** Removes or advances a reminder that is about to fire. Returns false if it was canceled or replaced. */
    public boolean take(Reminder due) {
        long interval = due.intervalMillis();
        return contains(due)
                && change(due.name(), interval == 0 ? null : due.at(due.dueMillis() + interval, ++lastNumber));
    }

    /** Reverts {@link #take} for a reminder whose message was stashed, unless the handler has changed it since. */
    public void putBack(Reminder due) {
        var current = byName.get(due.name());
        boolean isAsTaken = current == null ? due.intervalMillis() == 0 : current.message() == due.message();
        if (before.get(due.name()) == due && isAsTaken) {
            before.remove(due.name());
            replace(due.name(), due);
        }
    }

    /** Sets a later wake time than that of the due reminders, until any reminder changes. 0 reverts that. */
    public void postponeWake(long millis) {
        postponedMillis = millis;
    }

    public boolean isWakePostponed() {
        return postponedMillis != 0;
    }

    @Override
    public long wakeMillis() {
        if (isWakePostponed()) {
            return postponedMillis;
        }
        return inOrder.isEmpty() ? WakeTime.NEVER : inOrder.getFirst().dueMillis();
    }

    // ---- as a part of the state

    @Override
    public void load(Unpacker in) {
        boolean isCanceled = Reminder.isCanceled(in.unpackArrayHeader());
        var name = in.unpackString();
        replace(name, isCanceled ? null : Reminder.read(name, in, ++lastNumber));
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        if (before.isEmpty()) {
            return null; // the common case
        }
        before.entrySet().removeIf(each -> each.getValue() == byName.get(each.getKey()));
        return encoder.encodeAll(before.keySet(), (name, out) -> {
            var current = byName.get(name);
            if (current == null) {
                Reminder.writeCanceled(name, out);
            } else {
                current.write(out);
            }
        });
    }

    /** Whether the running handler has set or canceled a reminder. Firing one doesn't count. */
    boolean hasEdits() {
        return hasEdits;
    }

    @Override
    public void accept() {
        hasEdits = false;
        before = Collections.emptyMap();
    }

    @Override
    public void rollBack() {
        before.forEach(this::replace);
        accept();
    }

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        return encoder.encodeAll(inOrder, Reminder::write);
    }
}
