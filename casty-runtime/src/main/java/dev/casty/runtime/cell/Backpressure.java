package dev.casty.runtime.cell;

import dev.casty.Cancellable;
import dev.casty.runtime.host.Barrier;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Says when an actor has so much to deliver that it is to take no more mail. For the actor's own thread.
 *
 * <p>A fixed limit would deadlock actors that deliver to each other, or to themselves: each would wait until the other takes its mail. Such a circle may span nodes, and
 * nobody sees it whole. So the limit is raised when nothing moves: the actor handles
 * what is in its mailbox, and then has some more room. A receiver that hangs looks the same. Therefore the wait doubles each time, and the list grows ever more slowly.
 */
final class Backpressure {
    /** An actor that has more to deliver is held up. */
    private static final int HIGH = 10_000;
    /** It goes on when no more than this is left. */
    private static final int LOW = HIGH / 2;
    /** Between a raised limit and the number at which the actor goes on. */
    private static final int ROOM = 1_000;

    private static final long FIRST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_DOUBLINGS = 10;

    private enum Stage {
        FREE,
        HELD_UP,
        /** It handles what was in its mailbox when the wait was over, whatever that adds. */
        CATCHING_UP,
        CAUGHT_UP
    }

    private final Cell cell;

    /** Volatile for the barrier, which any thread may reach. */
    private volatile Stage stage = Stage.FREE;

    private int high = HIGH;
    private int low = LOW;
    private int doublings;
    /** While it is held up: when that began, or when a message was handled last. */
    private long movedAt;

    private @Nullable Cancellable timer;

    /** {@code cell} is reminded when it has to {@link #look}. */
    Backpressure(Cell cell) {
        this.cell = cell;
    }

    /** Whether the actor is held up, now that it has so many messages to deliver. */
    boolean holdsUp(int waiting) {
        if (stage == Stage.FREE && waiting > high) {
            stage = Stage.HELD_UP;
            moved();
            lookIn(waitNanos());
        } else if (stage == Stage.HELD_UP && waiting <= low) {
            stage = Stage.FREE;
            doublings = 0;
            cell.remind(); // of what has fallen due meanwhile
        } else if (stage == Stage.CAUGHT_UP) {
            stage = Stage.FREE;
            low = Math.max(LOW, waiting);
            high = Math.max(HIGH, waiting + ROOM);
        }
        if (waiting <= LOW) {
            low = LOW;
            high = HIGH;
            doublings = 0;
        }
        return stage == Stage.HELD_UP;
    }

    /** A message was handled. */
    void moved() {
        if (stage == Stage.HELD_UP) {
            movedAt = cell.environment().clock().nanoTime();
        }
    }

    /** Lets the actor catch up with its mail if nothing has moved for too long. */
    void look() {
        if (stage != Stage.HELD_UP) {
            return;
        }
        long left = movedAt + waitNanos() - cell.environment().clock().nanoTime();
        if (left > 0) {
            lookIn(left);
            return;
        }
        stage = Stage.CATCHING_UP;
        doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
        cell.add(new Barrier(() -> stage = Stage.CAUGHT_UP));
    }

    private long waitNanos() {
        return FIRST_WAIT_NANOS << doublings;
    }

    private void lookIn(long nanos) {
        if (timer != null) {
            timer.cancel();
        }
        timer = cell.environment().scheduler().schedule(nanos, cell::remind);
    }
}
