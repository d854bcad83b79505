package dev.casty.runtime.durable;

import dev.casty.runtime.host.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The effects of one actor that are not released yet, in order. For the actor's own thread.
 *
 * <p>Those of the handler that runs are kept apart until it has ended, for if it fails they never happen. Then they wait, with
 * the number of the last change before them, until that is safe.
 */
final class EffectQueue {
    /** Why the effects of a failed handler never happen. */
    static final String HANDLER_FAILED = "the handler that sent it has failed";

    /** Why what relies on a refused change never happens. */
    static final String UNWRITTEN = "what it changed before could not be written";

    /** Of what a handler does, more than this is for the actor's own thread: whoever brings a receipt has others to bring. */
    private static final int MOST_SIMPLE = 64;

    /** Small, as most actors are idle: it grows with what there is. */
    private final Queue<Effect> current = new ArrayDeque<>(1);

    private final Queue<Waiting> waiting = new ArrayDeque<>(1);

    /** An effect, and the change that must be safe first. */
    private record Waiting(long change, Effect effect) {}

    /** An effect of the handler that runs. */
    void add(Effect effect) {
        current.add(effect);
    }

    /** An effect that waits for this change, which is the last one. */
    void add(long change, Effect effect) {
        waiting.add(new Waiting(change, effect));
    }

    /**
     * Takes out what the handler has done, if it {@linkplain Effect#needsNoTurn needs no turn} of the actor, is not much, and nothing waits before it: whoever has it
     * may release it without coming back here.
     */
    List<Effect> takeSimple() {
        if (!waiting.isEmpty() || current.isEmpty() || current.size() > MOST_SIMPLE) {
            return List.of();
        }
        for (var effect : current) {
            if (!effect.needsNoTurn()) {
                return List.of();
            }
        }
        var simple = current.size() == 1 ? List.of(current.remove()) : repliesFirst();
        current.clear();
        return simple;
    }

    /** An actor that is told that its message was handled, and gets another one, needs one turn for both. */
    private List<Effect> repliesFirst() {
        var all = new ArrayList<Effect>(current.size());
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

    /** The handler has ended: its effects wait for this change, which is at once if it is safe. */
    void close(long change, long safe) {
        boolean atOnce = waiting.isEmpty() && change <= safe;
        for (var effect = current.poll(); effect != null; effect = current.poll()) {
            if (atOnce) {
                effect.releaseOrRefuse();
            } else {
                add(change, effect);
            }
        }
    }

    /** The handler waits for another actor: what may go ahead does. Only when nothing waits for changes before it. */
    void letOut() {
        for (int left = current.size(); left > 0; left--) {
            var effect = current.remove();
            if (effect.mayGoAhead()) {
                effect.releaseOrRefuse();
            } else {
                current.add(effect);
            }
        }
    }

    /** The handler has failed: what it did is undone. */
    void discard(Throwable cause) {
        for (var effect = current.poll(); effect != null; effect = current.poll()) {
            effect.refuse(HANDLER_FAILED, cause);
        }
    }

    /** Changes up to this one are safe. */
    void release(long safe) {
        for (var first = waiting.peek(); first != null && first.change() <= safe; first = waiting.peek()) {
            waiting.remove();
            first.effect().releaseOrRefuse();
        }
    }

    /** What waits will not happen: the changes before it could not be written. */
    void refuse(String reason, Throwable cause) {
        for (var first = waiting.poll(); first != null; first = waiting.poll()) {
            first.effect().refuse(reason, cause);
        }
    }

    /** Whether something waits that may happen when changes up to this one are safe. */
    boolean hasSafe(long safe) {
        var first = waiting.peek();
        return first != null && first.change() <= safe;
    }

    /** How many effects wait. */
    int size() {
        return waiting.size();
    }

    /** Whether nothing waits. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
