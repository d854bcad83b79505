package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.AskFailure;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The asks that a durable actor had stashed when its node began to hand it over and leave. The next owner would recover
 * the same state and stash them again, and their replies can only travel through this node. They therefore get some time
 * to be handled here, and are refused if they are still stashed when the actor moves.
 */
final class StashedAsks {
    private final Set<Object> asks = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long deadline;
    private final AskFailure refusal;

    private StashedAsks(long deadline, AskFailure refusal) {
        this.deadline = deadline;
        this.refusal = refusal;
    }

    /** Records the stashed asks. Thread-safe. */
    static void mark(Cell cell, long graceNanos, AskFailure refusal) {
        // Seeing the cell idle makes its last turn visible, and saves a turn for most actors of a large shard.
        if (!cell.plan().durable() || cell.isIdle() && cell.stashIfAny() == null) {
            return;
        }
        cell.runInTurn(() -> {
            var stash = cell.stashIfAny();
            if (stash != null) {
                var marked = new StashedAsks(cell.environment().clock().nanoTime() + graceNanos, refusal);
                stash.elements().filter(StashedAsks::isAwaited).forEach(marked.asks::add);
                cell.cold().stashedAsks = marked.asks.isEmpty() ? null : marked;
            }
        });
    }

    /** The senders of deliveries and {@code once} requests retry by themselves. */
    private static boolean isAwaited(Object element) {
        return element instanceof Ask ask
                && ask.delivery() == null
                && ask.tag() == null
                && !ask.isDone()
                && ask.nanosLeft() > 0;
    }

    /** Whether the move should wait for a recorded ask. */
    static boolean delaysMove(Cell cell) {
        var marked = cell.hasCold() ? cell.cold().stashedAsks : null;
        return marked != null
                && marked.deadline - cell.environment().clock().nanoTime() > 0
                && cell.ensureStash().elements().anyMatch(marked::isWaiting);
    }

    /** Fails the recorded asks that are still stashed, so that they don't move with the actor. */
    static void refuse(Cell cell) {
        var marked = cell.cold().stashedAsks;
        if (marked != null) {
            cell.cold().stashedAsks = null;
            var stash = cell.ensureStash();
            var refused = stash.elements().filter(marked::isWaiting).toList();
            stash.removeIf(marked::isWaiting);
            refused.forEach(each -> ((Ask) each).fail(marked.refusal));
        }
    }

    private boolean isWaiting(Object element) {
        return asks.contains(element) && isAwaited(element);
    }
}
