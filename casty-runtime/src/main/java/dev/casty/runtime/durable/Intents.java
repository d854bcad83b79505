package dev.casty.runtime.durable;

import dev.casty.runtime.actor.durability.ActionTarget;
import dev.casty.runtime.actor.durability.TurnActions;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The actions that a {@link Turn} has collected in addition to its changes and its outgoing effects. Most turns collect nothing, so
 * this is created on first use. Confined to the actor's thread.
 *
 * <p>After the turn, it waits for the journal like an effect, so that a rejected write undoes the actions too.
 */
public final class Intents implements TurnActions, DeferredEffect {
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

    /** Whether a blocking ask has sent messages that were held. */
    boolean hasReleasedEarly;

    /** Null unless a read-only message has left the turn. */
    @Nullable
    RepeatableTurn repeatable;

    @Nullable
    OnceAsks onceAsks;

    /** A failure that needs no restart: that of the returned stage, or the rejected change of a read-only message. */
    @Nullable
    Throwable failure;

    /** Whether the next rollback is logged if it discards a change, because the handler hasn't thrown a declared refusal. */
    boolean logsRollback;

    /** Null unless the turn has pushed or popped a behavior. */
    @Nullable
    Runnable stackReset;

    private List<Action> deferred = List.of();
    private List<Action> undo = List.of();

    private record Action(ActionTarget target, Runnable task) {}

    Intents() {}

    @Override
    public void atEnd(ActionTarget target, Runnable task) {
        deferred = deferred.isEmpty() ? new ArrayList<>(1) : deferred;
        deferred.add(new Action(target, task));
    }

    @Override
    public void onRollback(ActionTarget target, Runnable task) {
        undo = undo.isEmpty() ? new ArrayList<>(1) : undo;
        undo.add(new Action(target, task));
    }

    @Override
    public void onBehaviorChange(Runnable undo) {
        stackReset = Objects.requireNonNullElse(stackReset, undo);
    }

    @Override
    public void actNow() {
        act();
        cantUndo();
    }

    @Override
    public void cantUndo() {
        isIrreversible = true;
    }

    @Override
    public void stopAtEnd() {
        stops = true;
    }

    @Override
    public void refuseAtEnd(Throwable cause) {
        refusal = cause;
        logRollback();
    }

    @Override
    public void failAtEnd(Throwable cause) {
        failure = cause;
        logRollback();
    }

    /** Has the turn's next rollback logged if that discards a change. */
    public void logRollback() {
        logsRollback = true;
    }

    /** Deletes the state and stops the actor if the turn succeeds. */
    public void deleteAtEnd() {
        deletes = true;
    }

    /** Erases the storage if the running turn succeeds, or else with the next one. */
    public void eraseAtEnd(Rewrite rewrite) {
        erasure = rewrite;
    }

    /** Makes the next bookkeeping a snapshot, if it has an instance or the state is a tombstone. */
    public void snapshotAtEnd() {
        needsSnapshot = true;
    }

    /**
     * Notes that the running or next turn records the refusal of a message. If nothing else changes, a keyed actor without a
     * state keeps that record as a tombstone, which expires.
     */
    public void recordsRefusal() {
        recordsRefusal = true;
    }

    boolean hasUndo() {
        return !undo.isEmpty();
    }

    /** Whether the turn does anything that reading the state again would not undo. */
    boolean hasActions() {
        return hasUndo() || !deferred.isEmpty() || deletes || stops || stackReset != null;
    }

    boolean hasActionFor(ActionTarget target) {
        return Stream.concat(deferred.stream(), undo.stream()).anyMatch(each -> each.target() == target);
    }

    /** Returns the actions that wait for the end of the turn, in order. */
    public Stream<Runnable> deferredActions() {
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
        logsRollback = false;
        erasure = null;
        deletes = false;
        recordsRefusal = false;
    }

    /** Drops the selected actions that are deferred, and undoes the others, latest first. */
    void undo(Rollback.Actions selected) {
        var kept = selected == Rollback.Actions.ALL ? null : ActionTarget.OWN_TIMER;
        undo.reversed().stream()
                .filter(each -> each.target() != kept)
                .forEach(each -> each.task().run());
        deferred = only(kept, deferred);
        undo = only(kept, undo);
    }

    private static List<Action> only(@Nullable ActionTarget target, List<Action> actions) {
        return actions.stream()
                .filter(each -> each.target() == target)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public void release() {}

    @Override
    public void refuse(String reason, Throwable cause) {
        undo(Rollback.Actions.ALL);
    }
}
