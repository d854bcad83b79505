package dev.casty.runtime.durable;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A handler's wait for another actor, during which a callback may change the fields. It compares the uncommitted changes from
 * before the wait with those at the time of a reply, so its cost doesn't depend on the size of the state.
 *
 * <p>Finding those changes uses the actor's trackers, which the actor lends to other threads until {@link #end}. Thread-safe.
 */
final class BlockedHandler {
    private final Supplier<byte @Nullable []> changes;
    private final byte @Nullable [] before;
    private boolean holdsReplies;

    BlockedHandler(Supplier<byte @Nullable []> changes) {
        this.changes = changes;
        before = changes.get();
    }

    /** Whether a callback's reply has to wait for the handler's commit, because a field has changed or the wait is over. */
    synchronized boolean holdsReplies() {
        holdsReplies = holdsReplies || !Arrays.equals(before, changes.get());
        return holdsReplies;
    }

    /** Returns once no other thread is using the trackers. */
    synchronized void end() {
        holdsReplies = true;
    }
}
