package dev.casty.runtime.durable;

import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The actions that a {@link Turn} has collected in addition to its changes and its outgoing effects. Most turns collect nothing, so
 * this is created on first use. Confined to the actor's thread.
 *
 * <p>After the turn, it waits for the journal like an effect, so that a rejected write undoes the actions too.
 */
final class Intents implements DeferredEffect {
    /** Must not be changed. */
    static final Intents NONE = new Intents();

    /** The argument of {@code ctx.refuse}, until the handler returns. */
    @Nullable
    Throwable refusal;

    @Nullable
    Rewrite erasure;

    boolean deletes;
    boolean stops;

    /** Whether the entry only records a message that has had no effect, and therefore doesn't create a keyed actor. */
    boolean recordsRefusal;

    /** Whether the entry must replace all earlier ones. */
    boolean needsSnapshot;

    /** Whether an action has been performed that only a restart can undo. */
    boolean isIrreversible;

    /** Null unless a read-only message has left the turn. */
    @Nullable
    RepeatableTurn repeatable;

    @Nullable
    OnceAsks onceAsks;

    /** A failure that needs no restart: that of the returned stage, or the rejected change of a read-only message. */
    @Nullable
    Throwable failure;

    /** Null unless the turn has pushed or popped a behavior. */
    @Nullable
    Runnable stackReset;

    private List<Action> deferred = List.of();
    private List<Action> undo = List.of();

    private record Action(Turn.Target target, Runnable task) {}

    void atEnd(Turn.Target target, Runnable task) {
        deferred = deferred.isEmpty() ? new ArrayList<>(1) : deferred;
        deferred.add(new Action(target, task));
    }

    void onRollback(Turn.Target target, Runnable task) {
        undo = undo.isEmpty() ? new ArrayList<>(1) : undo;
        undo.add(new Action(target, task));
    }

    boolean hasUndo() {
        return !undo.isEmpty();
    }

    /** Whether the turn does anything that reading the state again would not undo. */
    boolean hasActions() {
        return hasUndo() || !deferred.isEmpty() || deletes || stops || stackReset != null;
    }

    Stream<Runnable> deferredTasks() {
        return deferred.stream().map(Action::task);
    }

    /** Performs the deferred actions, in order. */
    void act() {
        var actions = deferred;
        deferred = List.of();
        actions.forEach(each -> each.task().run());
    }

    /** Returns to the behaviors with which the turn began, and returns whether it had left them. */
    boolean resetStack() {
        var reset = stackReset;
        if (reset != null) {
            stackReset = null;
            reset.run();
        }
        return reset != null;
    }

    /** Forgets what the turn has asked of the journal. */
    void discardWrites() {
        refusal = null;
        erasure = null;
        deletes = false;
        recordsRefusal = false;
    }

    /**
     * Drops the deferred actions and undoes the others, latest first.
     *
     * @param kept the target whose actions stay, or null
     * @return whether that concerned a timer or a child, whose handle the instance may hold
     */
    boolean undoActions(Turn.@Nullable Target kept) {
        var undone = Stream.concat(deferred.stream(), undo.stream()).filter(each -> each.target() != kept);
        boolean hadHandles = undone.anyMatch(each -> each.target() != Turn.Target.OTHER);
        undo.reversed().stream()
                .filter(each -> each.target() != kept)
                .forEach(each -> each.task().run());
        deferred = only(kept, deferred);
        undo = only(kept, undo);
        return hadHandles;
    }

    private static List<Action> only(Turn.@Nullable Target target, List<Action> actions) {
        return actions.stream()
                .filter(each -> each.target() == target)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public void release() {}

    @Override
    public void refuse(String reason, Throwable cause) {
        undoActions(null);
    }
}
