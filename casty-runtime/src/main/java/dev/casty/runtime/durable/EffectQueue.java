package dev.casty.runtime.durable;

import dev.casty.runtime.host.DeferredEffect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Queues one actor's effects, in order, until they can be released. Confined to the actor's thread.
 *
 * <p>The running handler's effects are kept separately, because they are discarded if it fails. When it returns, they
 * wait until the last change before them is durable.
 */
final class EffectQueue {
    /** The reason given for a failed handler's effects. */
    static final String HANDLER_FAILED = "the handler that sent it has failed";

    /** The reason given for effects that depend on a change that the journal has rejected. */
    static final String WRITE_FAILED = "an earlier state change could not be written";

    /** Larger batches are released on the actor's thread, so that they don't delay the journal's other callbacks. */
    private static final int MAX_SIMPLE_EFFECTS = 64;

    /** Starts small, because most actors are idle. */
    private final Queue<DeferredEffect> current = new ArrayDeque<>(1);

    private final Queue<Waiting> waiting = new ArrayDeque<>(1);

    /** An effect, and the change that must be durable first. */
    private record Waiting(long change, DeferredEffect effect) {}

    /** Adds an effect of the running handler. */
    void add(DeferredEffect effect) {
        current.add(effect);
    }

    /** Adds an effect that waits for the latest change. */
    void add(long change, DeferredEffect effect) {
        waiting.add(new Waiting(change, effect));
    }

    /**
     * Removes and returns the running handler's effects if any thread may release them: they are few, {@linkplain
     * DeferredEffect#mayReleaseOnAnyThread need no turn} of the actor, and no earlier effect is waiting. Otherwise returns an empty list.
     */
    List<DeferredEffect> takeSimple() {
        if (!waiting.isEmpty() || current.isEmpty() || current.size() > MAX_SIMPLE_EFFECTS) {
            return List.of();
        }
        for (var effect : current) {
            if (!effect.mayReleaseOnAnyThread()) {
                return List.of();
            }
        }
        var simple = current.size() == 1 ? List.of(current.remove()) : repliesFirst();
        current.clear();
        return simple;
    }

    /** In this order, an actor that gets both a confirmation and a message processes them in one turn. */
    private List<DeferredEffect> repliesFirst() {
        var all = new ArrayList<DeferredEffect>(current.size());
        for (var effect : current) {
            if (effect.isReply()) {
                all.add(effect);
            }
        }
        for (var effect : current) {
            if (!effect.isReply()) {
                all.add(effect);
            }
        }
        return all;
    }

    /** Ends the running handler. Its effects wait for {@code change}, unless that is already durable. */
    void endHandler(long change, long durable) {
        boolean immediately = waiting.isEmpty() && change <= durable;
        for (var effect = current.poll(); effect != null; effect = current.poll()) {
            if (immediately) {
                effect.releaseOrRefuse();
            } else {
                add(change, effect);
            }
        }
    }

    /** Releases the effects that may go ahead while the handler blocks. Requires that no earlier effect is waiting. */
    void releaseBeforeBlocking() {
        for (int left = current.size(); left > 0; left--) {
            var effect = current.remove();
            if (effect.mayReleaseEarly()) {
                effect.releaseOrRefuse();
            } else {
                current.add(effect);
            }
        }
    }

    /** Discards the effects of a handler that has failed. */
    void discard(Throwable cause) {
        for (var effect = current.poll(); effect != null; effect = current.poll()) {
            effect.refuse(HANDLER_FAILED, cause);
        }
    }

    /** Releases the effects that wait for changes up to the given durable one. */
    void release(long durable) {
        for (var first = waiting.peek(); first != null && first.change() <= durable; first = waiting.peek()) {
            waiting.remove();
            first.effect().releaseOrRefuse();
        }
    }

    /** Discards the waiting effects, because their changes could not be written. */
    void reject(String reason, Throwable cause) {
        for (var first = waiting.poll(); first != null; first = waiting.poll()) {
            first.effect().refuse(reason, cause);
        }
    }

    /** Whether {@link #release} would release an effect. */
    boolean hasReleasable(long durable) {
        var first = waiting.peek();
        return first != null && first.change() <= durable;
    }

    /** Returns the number of waiting effects. */
    int size() {
        return waiting.size();
    }

    /** Whether no effect is waiting. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
