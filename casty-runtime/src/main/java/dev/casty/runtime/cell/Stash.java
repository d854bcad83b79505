package dev.casty.runtime.cell;

import dev.casty.runtime.effects.EffectMessage;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages put aside, and messages brought back that go before the mailbox. For the cell's own thread.
 *
 * <p>Messages keep their order, also those that are put aside again after they were brought back: these are older than
 * whatever else is there. Only of several that were brought back one by one, and are waiting, one that is put aside and
 * brought back again meanwhile comes after the others.
 *
 * <p>Most actors bring back one message at a time, and handle it. It stays where it is until then, so that they need one
 * queue and not three: where a thousand actors stash, these fill a good part of a core's cache.
 */
final class Stash {
    private final int capacity;
    /** Whether the first that is aside was brought back, and no other. */
    private boolean firstIsBack;

    private final ArrayDeque<Object> aside = new ArrayDeque<>();
    /** Put aside again since they were brought back; all that is in the other two came after them. */
    private @Nullable ArrayDeque<Object> again;
    /** Brought back, but for what {@link #firstIsBack} tells. */
    private @Nullable ArrayDeque<Object> back;

    Stash(int capacity) {
        this.capacity = capacity;
    }

    boolean isFull() {
        return aside.size() + sizeOf(again) - (firstIsBack ? 1 : 0) >= capacity;
    }

    /** Puts an element aside; {@code wasBack} if it was brought back before. */
    void add(Object element, boolean wasBack) {
        (wasBack ? again() : aside).addLast(element);
    }

    /** Undoes the last {@link #add}, of this element, even if it was brought back since. */
    void remove(Object element) {
        moveFirst();
        if (!removeLast(aside, element) && !removeLast(again(), element)) {
            removeLast(back(), element);
        }
    }

    private static boolean removeLast(ArrayDeque<Object> elements, Object element) {
        for (var all = elements.descendingIterator(); all.hasNext(); ) {
            if (all.next() == element) {
                all.remove();
                return true;
            }
        }
        return false;
    }

    /** Brings all back. */
    void bringBack() {
        moveFirst();
        moveBefore(again, back());
        back().addAll(aside);
        aside.clear();
    }

    /** Puts an element that was never aside behind those that were brought back. */
    void bringBack(Object element) {
        moveFirst();
        back().addLast(element);
    }

    /** Brings the oldest back, behind those that were brought back before. */
    void bringBackOne() {
        if (!hasBack()) {
            moveBefore(again, aside);
            firstIsBack = !aside.isEmpty();
            return;
        }
        moveFirst();
        var oldest = sizeOf(again) == 0 ? aside.pollFirst() : again().pollFirst();
        if (oldest != null) {
            back().addLast(oldest);
        }
    }

    /** To where those are that were brought back. */
    private void moveFirst() {
        if (firstIsBack) {
            firstIsBack = false;
            back().addLast(aside.removeFirst());
        }
    }

    private static void moveBefore(@Nullable ArrayDeque<Object> older, ArrayDeque<Object> younger) {
        while (older != null && !older.isEmpty()) {
            younger.addFirst(older.removeLast());
        }
    }

    /** Drops timer messages, which end with their instance, and effects, which the next one gets from the state. */
    void dropInstanceMessages() {
        moveFirst();
        for (var queue : List.of(aside, again(), back())) {
            queue.removeIf(each -> each instanceof StashedTimerMessage || each instanceof EffectMessage);
        }
    }

    boolean isEmpty() {
        return size() == 0;
    }

    int size() {
        return aside.size() + sizeOf(again) + sizeOf(back);
    }

    boolean hasBack() {
        return firstIsBack || sizeOf(back) > 0;
    }

    @Nullable
    Object pollBack() {
        if (firstIsBack) {
            firstIsBack = false;
            return aside.pollFirst();
        }
        return back().pollFirst();
    }

    private static int sizeOf(@Nullable ArrayDeque<Object> elements) {
        return elements == null ? 0 : elements.size();
    }

    private ArrayDeque<Object> again() {
        var known = again;
        if (known == null) {
            known = new ArrayDeque<>();
            again = known;
        }
        return known;
    }

    private ArrayDeque<Object> back() {
        var known = back;
        if (known == null) {
            known = new ArrayDeque<>();
            back = known;
        }
        return known;
    }
}
