package dev.casty.runtime.actor.behavior;

import dev.casty.runtime.actor.mailbox.Envelope;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds an actor's stashed messages, and the unstashed messages that are handled before its mailbox. Not thread-safe.
 *
 * <p>Messages keep their order, even if they are stashed again after being unstashed, because such messages are older
 * than all others. The one exception arises when several messages have been unstashed one at a time: a message that is
 * stashed and unstashed again while the others still wait goes behind them.
 *
 * <p>A timer, a reminder or a watch may be canceled while its message is here. Such a message is dropped as soon as it would
 * make a difference: when the stash is full, when it would prevent passivation, and when the message is next in line.
 * If it was unstashed by itself, the next message takes its place, because its handler would have unstashed that one.
 *
 * <p>Most actors unstash and handle one message at a time. That message stays in place until it is handled, so these
 * actors need one queue instead of three. This matters when a thousand actors' stashes compete for a core's cache.
 */
public final class Stash {
    private final int capacity;
    /** Whether the first element of {@link #stashed} is the only unstashed message. */
    private boolean firstIsUnstashed;
    /** Whether {@link #unstashOne} was called more recently than {@link #unstashAll}. */
    private boolean isUnstashingSingly;

    /** Whether a handler has stashed anything, as opposed to the runtime putting messages ahead of the mailbox. */
    private boolean isInUse;

    private final ArrayDeque<Object> stashed = new ArrayDeque<>(0);
    /** Messages that were unstashed and stashed again. They are older than those in the other two queues. */
    private @Nullable ArrayDeque<Object> restashed;

    private @Nullable ArrayDeque<Object> unstashed;

    /** The message for which the actor was started, until its turn comes. */
    private @Nullable Object starter;

    /** The first message of the instance, if it was stashed. */
    private @Nullable Object opener;

    public Stash(int capacity) {
        this.capacity = capacity;
    }

    public boolean isFull() {
        if (isAtCapacity()) {
            dropCanceled();
        }
        return isAtCapacity();
    }

    private boolean isAtCapacity() {
        return stashed.size() + sizeOf(restashed) - (firstIsUnstashed ? 1 : 0) >= capacity;
    }

    public void add(Object element, boolean wasUnstashed) {
        isInUse = true;
        (wasUnstashed ? restashed() : stashed).addLast(element);
    }

    /** Undoes the last {@link #add} of this element, even if it has been unstashed since. */
    public void remove(Object element) {
        moveFirst();
        if (!removeLast(stashed, element) && !removeLast(restashed(), element)) {
            removeLast(unstashed(), element);
        }
    }

    private static boolean removeLast(ArrayDeque<Object> elements, Object element) {
        for (var iterator = elements.descendingIterator(); iterator.hasNext(); ) {
            if (iterator.next() == element) {
                iterator.remove();
                return true;
            }
        }
        return false;
    }

    public void unstashAll() {
        isUnstashingSingly = false;
        moveFirst();
        prepend(restashed, unstashed());
        unstashed().addAll(stashed);
        stashed.clear();
    }

    /** Unstashes the oldest message, behind any that are already unstashed. */
    public void unstashOne() {
        isUnstashingSingly = true;
        dropOldestWhileCanceled();
        if (!hasUnstashed()) {
            prepend(restashed, stashed);
            firstIsUnstashed = !stashed.isEmpty();
            return;
        }
        var oldest = sizeOf(restashed) == 0 ? stashed.pollFirst() : restashed().pollFirst();
        if (oldest != null) {
            unstashed().addLast(oldest);
        }
    }

    /** Called when an unstashed message is skipped, because it has been canceled since. */
    public void replaceCanceled() {
        if (isUnstashingSingly) {
            unstashOne();
        }
    }

    /** Leaves the unstashed messages, which may need a replacement when their turn comes. */
    private void dropCanceled() {
        moveFirst();
        stashed.removeIf(Stash::discardIfCanceled);
        if (restashed != null) {
            restashed.removeIf(Stash::discardIfCanceled);
        }
    }

    private void dropOldestWhileCanceled() {
        moveFirst();
        while (true) {
            var oldest = sizeOf(restashed) == 0 ? stashed : restashed();
            if (!discardIfCanceled(oldest.peekFirst())) {
                return;
            }
            oldest.removeFirst();
        }
    }

    private static boolean discardIfCanceled(@Nullable Object element) {
        return element instanceof Envelope envelope && envelope.discardIfCanceled();
    }

    /** Adds an element that was never stashed behind the unstashed ones, so that it overtakes the mailbox. */
    public void addUnstashed(Object element) {
        moveFirst();
        unstashed().addLast(element);
    }

    /** Moves a message that was unstashed in place to the queue of unstashed messages. */
    private void moveFirst() {
        if (firstIsUnstashed) {
            firstIsUnstashed = false;
            unstashed().addLast(stashed.removeFirst());
        }
    }

    private static void prepend(@Nullable ArrayDeque<Object> older, ArrayDeque<Object> newer) {
        while (older != null && !older.isEmpty()) {
            newer.addFirst(older.removeLast());
        }
    }

    /** Drops the matching messages, whether they are stashed or unstashed. */
    public void removeIf(Predicate<Object> filter) {
        moveFirst();
        queues().forEach(queue -> queue.removeIf(filter));
    }

    /** Returns the stashed and the unstashed messages, except the canceled ones. */
    public Stream<Object> elements() {
        dropCanceled();
        return queues().flatMap(ArrayDeque::stream).filter(each -> !discardIfCanceled(each));
    }

    /** Returns the messages that have not been unstashed, oldest first, except the canceled ones. */
    public Stream<Object> setAside() {
        dropCanceled();
        return Stream.of(restashed, stashed).filter(Objects::nonNull).flatMap(ArrayDeque::stream);
    }

    private Stream<ArrayDeque<Object>> queues() {
        return Stream.of(unstashed, restashed, stashed).filter(Objects::nonNull);
    }

    public boolean isEmpty() {
        return size() == 0 || elements().findAny().isEmpty();
    }

    /** Returns the number of messages. It includes canceled ones that have not been dropped yet. */
    public int size() {
        return stashed.size() + sizeOf(restashed) + sizeOf(unstashed);
    }

    /** Whether it is empty, and no handler has ever used it. */
    public boolean isUnneeded() {
        return !isInUse && size() == 0;
    }

    public boolean hasUnstashed() {
        return firstIsUnstashed || sizeOf(unstashed) > 0;
    }

    public @Nullable Object pollUnstashed() {
        starter = null;
        if (firstIsUnstashed) {
            firstIsUnstashed = false;
            return stashed.pollFirst();
        }
        return unstashed().pollFirst();
    }

    /** Removes and returns the unstashed messages, in order. */
    public List<Object> takeUnstashed() {
        moveFirst();
        var taken = List.copyOf(unstashed());
        unstashed().clear();
        return taken;
    }

    /** Undoes {@link #pollUnstashed}. */
    public void putBack(Object element) {
        unstashed().addFirst(element);
    }

    /** Like {@link #putBack}, for the message for which the actor is being started. */
    public void putBackStarter(Object element) {
        putBack(element);
        starter = element;
    }

    /** Removes and returns that message if its turn has not come, and otherwise returns null. */
    public @Nullable Object takeStarter() {
        var taken = starter;
        starter = null;
        return taken != null && removeLast(unstashed(), taken) ? taken : null;
    }

    /** Marks a stashed element as the first message of the instance. */
    public void markOpener(Object element) {
        opener = element;
    }

    /** Returns whether that message is among the unstashed ones, and forgets it. */
    public boolean takeIsOpenerUnstashed() {
        var taken = opener;
        opener = null;
        moveFirst();
        return taken != null && unstashed().peekFirst() == taken;
    }

    private static int sizeOf(@Nullable ArrayDeque<Object> elements) {
        return elements == null ? 0 : elements.size();
    }

    private ArrayDeque<Object> restashed() {
        if (restashed == null) {
            restashed = new ArrayDeque<>();
        }
        return restashed;
    }

    private ArrayDeque<Object> unstashed() {
        if (unstashed == null) {
            unstashed = new ArrayDeque<>(2);
        }
        return unstashed;
    }

    /** A call of {@code unstash} or {@code unstashAll}, which a turn defers until its end. */
    public record Unstash(Stash stash, boolean isForAll) implements Runnable {
        @Override
        public void run() {
            if (isForAll) {
                stash.unstashAll();
            } else {
                stash.unstashOne();
            }
        }

        public long maxMessages() {
            return isForAll ? Integer.MAX_VALUE : 1;
        }
    }
}
