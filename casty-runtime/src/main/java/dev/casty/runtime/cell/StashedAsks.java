package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.behavior.Stash;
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
    private final Stash stash;
    private final long deadline;
    private final AskFailure refusal;

    /** Records the asks that are stashed now. */
    StashedAsks(Stash stash, long deadline, AskFailure refusal) {
        this.stash = stash;
        this.deadline = deadline;
        this.refusal = refusal;
        stash.elements().filter(StashedAsks::isAwaited).forEach(asks::add);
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
    boolean areAwaited(long nowNanos) {
        return deadline - nowNanos > 0 && stash.elements().anyMatch(this::isWaiting);
    }

    /** Fails the recorded asks that are still stashed, so that they don't move with the actor. */
    void refuse() {
        var refused = stash.elements().filter(this::isWaiting).toList();
        stash.removeIf(this::isWaiting);
        refused.forEach(each -> ((Ask) each).fail(refusal));
    }

    private boolean isWaiting(Object element) {
        return asks.contains(element) && isAwaited(element);
    }
}
