package dev.casty.runtime.durable;

import dev.casty.runtime.actor.host.DeferredEffect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queues one actor's effects, in order, until they can be released. Confined to the actor's thread.
 *
 * <p>The running handler's effects are kept separately, because they are discarded if it fails. When it returns, they
 * wait until the last change before them is durable.
 */
final class EffectQueue {
    /** The reason given for a failed handler's effects. */
    static final String HANDLER_FAILED = "the handler that sent it has failed";
    /** The reason given for the effects of a handler that has thrown a refusal. */
    static final String HANDLER_REFUSED = "the handler that sent it has refused its own message";

    /** The reason given for effects that depend on a change that the journal has rejected. */
    static final String WRITE_FAILED = "an earlier state change could not be written";

    /** Larger batches are released on the actor's thread, so that they don't delay the journal's other callbacks. */
    private static final int MAX_SIMPLE_EFFECTS = 64;

    // The queues are created on first use, because most actors only reply, and their replies wait with their changes.

    /** The running handler's first effect. */
    private @Nullable DeferredEffect first;
    /** Its further effects. */
    private @Nullable Queue<DeferredEffect> further;

    private @Nullable Queue<Waiting> waiting;

    /** An effect, and the change that must be durable first. */
    private record Waiting(long change, DeferredEffect effect) {}

    /** Adds an effect of the running handler. */
    void add(DeferredEffect effect) {
        if (first == null) {
            first = effect;
            return;
        }
        if (further == null) {
            further = new ArrayDeque<>(1);
        }
        further.add(effect);
    }

    private @Nullable DeferredEffect pollCurrent() {
        var effect = first;
        if (effect != null) {
            first = further == null ? null : further.poll();
        }
        return effect;
    }

    /** Whether any of the running handler's effects matches. */
    boolean hasCurrent(Predicate<DeferredEffect> filter) {
        return first != null
                && (filter.test(first) || (further != null && further.stream().anyMatch(filter)));
    }

    private int currentSize() {
        return first == null ? 0 : further == null ? 1 : 1 + further.size();
    }

    /** Adds an effect that waits for the latest change. */
    void add(long change, DeferredEffect effect) {
        if (waiting == null) {
            waiting = new ArrayDeque<>(1);
        }
        waiting.add(new Waiting(change, effect));
    }

    /**
     * Removes and returns the running handler's effects if any thread may release them: they are few, {@linkplain
     * DeferredEffect#mayReleaseOnAnyThread need no turn} of the actor, and no earlier effect is waiting. Otherwise returns an empty list.
     */
    List<DeferredEffect> takeSimple() {
        var head = first;
        if (head == null || !isEmpty() || currentSize() > MAX_SIMPLE_EFFECTS || !head.mayReleaseOnAnyThread()) {
            return List.of();
        }
        var rest = further;
        if (rest == null || rest.isEmpty()) {
            first = null;
            return List.of(head);
        }
        for (var effect : rest) {
            if (!effect.mayReleaseOnAnyThread()) {
                return List.of();
            }
        }
        return takeRepliesFirst();
    }

    /** In this order, an actor that gets both a confirmation and a message processes them in one turn. */
    private List<DeferredEffect> takeRepliesFirst() {
        var all = new ArrayList<DeferredEffect>(currentSize());
        int replies = 0;
        for (var effect = pollCurrent(); effect != null; effect = pollCurrent()) {
            all.add(effect.isReply() ? replies++ : all.size(), effect);
        }
        return all;
    }

    /** Ends the running handler. Its effects wait for {@code change}, unless that is already durable. */
    void endHandler(long change, long durable) {
        boolean immediately = isEmpty() && change <= durable;
        for (var effect = pollCurrent(); effect != null; effect = pollCurrent()) {
            if (immediately) {
                effect.releaseOrRefuse();
            } else {
                add(change, effect);
            }
        }
    }

    /** Releases some of the running handler's effects ahead of its change. Requires that no earlier effect is waiting. */
    void releaseEarly(Predicate<DeferredEffect> selected) {
        for (int left = currentSize(); left > 0; left--) {
            var effect = Objects.requireNonNull(pollCurrent(), "effect");
            if (selected.test(effect)) {
                effect.early().releaseOrRefuse();
            } else {
                add(effect);
            }
        }
    }

    /** Discards the running handler's effects, and refuses those that are not superseded. */
    void discard(String reason, Throwable cause, Predicate<DeferredEffect> isSuperseded) {
        for (var effect = pollCurrent(); effect != null; effect = pollCurrent()) {
            if (!isSuperseded.test(effect)) {
                effect.refuse(reason, cause);
            }
        }
    }

    /** Releases the effects that wait for changes up to the given durable one. */
    void release(long durable) {
        while (waiting != null && hasReleasable(durable)) {
            waiting.remove().effect().releaseOrRefuse();
        }
    }

    /** Discards the waiting effects, because their changes could not be written. */
    void reject(String reason, Throwable cause) {
        while (waiting != null && !waiting.isEmpty()) {
            waiting.remove().effect().refuse(reason, cause);
        }
    }

    /** Whether {@link #release} would release an effect. */
    boolean hasReleasable(long durable) {
        var oldest = waiting == null ? null : waiting.peek();
        return oldest != null && oldest.change() <= durable;
    }

    /** Returns the number of waiting effects. */
    int size() {
        return waiting == null ? 0 : waiting.size();
    }

    /** Whether no effect is waiting. */
    boolean isEmpty() {
        return waiting == null || waiting.isEmpty();
    }
}
