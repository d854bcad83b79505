package dev.casty.runtime.durable;

import dev.casty.AskException;
import dev.casty.Behavior;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Policy;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unit of work of a durable actor. Every message, hook, callback and piece of bookkeeping runs as a turn, which happens
 * whole or leaves no trace. A transaction is one turn with several messages, which {@link TransactionTurns} begins and ends.
 * There is one instance for each activation, and it is confined to the actor's thread.
 *
 * <p>A turn collects first and acts later. Its changes to the state are detected when it ends, and its outgoing effects wait
 * in {@link DeferredEffects} until those are durable. Its actions in memory are {@link Intents}: one that ends earlier work
 * waits for the turn's end, and one that starts work registers how to undo it.
 *
 * <p>A refusal or an abort restores the fields in place, so that the timers, children and callbacks of earlier turns stay
 * valid. A failure leaves the instance to supervision, and nothing is written from it any more.
 */
public final class Turn {
    /** The kinds of action that a rollback treats differently. */
    public enum Target {
        /** A timer or a child, whose handle may be in a field that no rollback restores. */
        HANDLE,
        /** A timer for the class of the current message. A refusal leaves it, so that it doesn't end a periodic job. */
        OWN_TIMER,
        OTHER
    }

    /** A call into user code. */
    @FunctionalInterface
    public interface Hook {
        void run() throws Throwable;
    }

    /** Whether the instance's fields may be written. */
    private enum Fields {
        CURRENT,
        ROLLED_BACK,
        /** Rolled back by a transaction. */
        ABORTED
    }

    private final TurnHost actor;
    private final Persistence persistence;
    private @Nullable Intents intents;
    private Fields fields = Fields.CURRENT;

    /** The cause of a rollback after which the instance has to be replaced nonetheless. */
    private @Nullable Throwable staleCause;

    /** Created on first use, because most actors take part in no transaction. */
    private @Nullable TransactionTurns transactions;

    public Turn(TurnHost actor, Persistence persistence) {
        this.actor = actor;
        this.persistence = persistence;
    }

    public TurnHost actor() {
        return actor;
    }

    public Persistence persistence() {
        return persistence;
    }

    private DeferredEffects effects() {
        return persistence.effects();
    }

    private Policy policy() {
        return Policy.of(actor.actorType());
    }

    private String currentName() {
        return Descriptions.name(Objects.requireNonNull(actor.current(), "message"));
    }

    /** Restores the state into an instance. If that has behaviors already, they stay, because callbacks may refer to them. */
    public void recover(Object instance) {
        var committed = persistence.recover(instance);
        var kept = actor.behaviors();
        if (kept.isEmpty()
                || !Objects.requireNonNull(persistence.state().tracker(), "state")
                        .tryToRestore(kept, committed)) {
            actor.restoreBehaviors(committed);
        }
        fields = Fields.CURRENT;
    }

    // ---- the ways in

    /** Handles a message, and supervises its failure. */
    public Ending run(Input input) {
        boolean isHeld = isInTransaction();
        if (!isHeld) {
            prepareIfMarked();
            begin();
        } else {
            persistence.wrapAssigned(null); // a start hook may have run in the same turn
        }
        // Asked first, because the work that a failing handler starts itself is undone either way.
        boolean protectsWork = !isHeld && input.way().isRetried() && actor.hasWorkToProtect();
        var ending = asIntended(actor.invoke(input));
        try {
            persistence.wrapAssigned(actor.current());
            ending = isHeld ? ending : checked(input, ending);
            end(input, ending, protectsWork);
        } catch (Throwable e) { // from a codec, or from a @SaveState, @LoadState or @View method
            ending = new Ending.Failed(e);
            fail(e);
        }
        input.ended(actor, ending);
        if (ending instanceof Ending.Failed(var cause)) {
            var failure = isHeld
                    ? new ActorFailure(cause, actor.current())
                    : new ActorFailure(cause, actor.current(), input.way().isRetried(), input.effectId());
            actor.failed(failure, fields == Fields.CURRENT);
        }
        if (!isHeld) {
            replaceIfStale();
        }
        return ending;
    }

    private Ending asIntended(Ending ending) {
        var cause = collected().refusal;
        var failure = collected().failure;
        if (failure != null && cause == null) {
            return new Ending.Failed(failure);
        } else if (cause == null || !(ending instanceof Ending.Returned)) {
            return ending;
        } else if (ending instanceof Ending.Stashed) {
            var text = actor.path() + " must not both stash and refuse " + currentName();
            return new Ending.Failed(new IllegalStateException(text, cause));
        }
        return new Ending.Refused(Refusals.mark(actor.actorType(), cause, actor.events()));
    }

    private void end(Input input, Ending ending, boolean protectsWork) {
        switch (ending) {
            case Ending.Returned returned -> complete(input, ending);
            case Ending.Refused(var cause) -> {
                restore(DeclaredRefusal.unwrap(cause), true);
                complete(input, ending);
            }
            case Ending.Unhandled unhandled -> {
                persistence.state().rollBack(); // admitting the message may have changed a part
                complete(input, ending);
            }
            case Ending.Failed(var cause)
            when isRetriedInPlace(input, cause, protectsWork) -> {
                restore(cause, false);
                commit();
            }
            case Ending.Failed(var cause) -> fail(cause);
        }
    }

    private void complete(Input input, Ending ending) {
        var asks = collected().onceAsks;
        if (asks != null) {
            asks.complete(input, ending);
        }
        input.complete(actor, ending);
        if (!isInTransaction()) {
            commit();
        } else if (ending instanceof Ending.Returned && actor.actorType().mayHoldDerivedState()) {
            cantUndo(); // unlike a handler that refuses, this one can't know that it must leave those fields alone
        }
    }

    private boolean isRetriedInPlace(Input input, Throwable cause, boolean protectsWork) {
        return cause instanceof Exception
                && !(cause instanceof JournalException)
                && !isInTransaction()
                && persistence.canRestoreFields()
                && !collected().isIrreversible
                && (collected().failure != null || actor.skipsRestart(input.effectId()) && protectsWork);
    }

    /** Runs a hook or a callback. If that throws, the caller must {@link #fail} the turn. */
    public void run(Hook body) throws Throwable {
        begin();
        body.run();
        if (discardsEffects()) {
            // A reply that another thread sends during the hook fails too, and its caller must see a rejected write.
            discard(Objects.requireNonNullElseGet(
                    persistence.writeFailure(),
                    () -> new IllegalStateException("the hook has seen fields that were rolled back")));
        }
        commit();
    }

    /** The changes of a hook that sees rolled-back fields are discarded, so a message that pays out a field would create money. */
    private boolean discardsEffects() {
        return fields == Fields.ABORTED || fields == Fields.ROLLED_BACK && policy().discardsEffectsOfStaleHooks();
    }

    /**
     * Writes the changes of the state's parts outside of a handler.
     *
     * @param instance the running instance, whose changes are written too; null if there is none
     * @param then released when the entry, and every entry before it, is durable
     */
    public void commit(@Nullable Object instance, List<DeferredEffect> then) {
        begin();
        then.forEach(effects()::hold);
        try {
            persistence.appendBookkeeping(ifCurrent(instance), writes());
        } catch (RuntimeException e) { // from a codec, or from a @SaveState method
            actor.failed(new ActorFailure(e, null), false);
            return;
        }
        finish();
    }

    /**
     * Processes the journal's receipts, after an empty turn if a callback on another thread has replied.
     *
     * @param instance null if the actor has none now
     * @return a write failure the first time it is seen, else null
     */
    public @Nullable JournalException settle(@Nullable Object instance) {
        if (effects().awaitsDetection()) {
            begin();
            try {
                persistence.append(ifCurrent(instance), Intents.NONE);
                finish();
            } catch (RuntimeException e) { // from a codec, or from a @SaveState method
                actor.failed(new ActorFailure(e, null), false);
            }
        }
        return persistence.settle();
    }

    /** Commits what callbacks have changed since the last turn, so that the next turn's rollback can't take it back. */
    public void commitCallbacks() {
        commitEmpty(List.of());
    }

    void commitEmpty(List<DeferredEffect> output) {
        begin();
        output.forEach(effects()::hold);
        try {
            append();
        } catch (RuntimeException e) {
            // The next turn finds the same change, and fails.
            effects().discard(e);
        }
        finish();
    }

    /** Called after the stop hook, whose write is the last one that can include a snapshot. */
    public void afterStopHook(boolean isPassivating) {
        if (fields == Fields.CURRENT) {
            persistence.compact(actor.instance(), isPassivating);
        }
    }

    // ---- collecting

    void begin() {
        effects().begin();
    }

    Intents collected() {
        return intents == null ? Intents.NONE : intents;
    }

    private Intents intents() {
        if (intents == null) {
            intents = new Intents();
        }
        return intents;
    }

    /** Whether a handler or hook is running that may be undone. If not, its actions take effect at once. */
    public boolean isReversible() {
        return effects().isHolding() && (persistence.canRestoreFields() || isInTransaction());
    }

    /** Whether a failure undoes the running turn's actions too. */
    public boolean undoesEveryAction() {
        return isInTransaction() || policy().undoesEveryAction();
    }

    /** Defers an action until the turn has succeeded. It precedes the next message, so it doesn't wait for the journal. */
    public void atEnd(Target target, Runnable action) {
        intents().atEnd(target, action);
    }

    /** Returns the actions that wait for the end of the turn, in order. */
    public Stream<Runnable> deferredActions() {
        return collected().deferredTasks();
    }

    public void onRollback(Target target, Runnable undo) {
        intents().onRollback(target, undo);
    }

    /** Registers how to return to the behavior stack with which the turn began. */
    public void onBehaviorChange(Runnable undo) {
        intents().stackReset = Objects.requireNonNullElse(collected().stackReset, undo);
    }

    /** Performs the deferred actions now, because the next one depends on them. Only a restart undoes that. */
    public void actNow() {
        intents().act();
        cantUndo();
    }

    /** Notes that a rollback of this turn needs a restart. */
    public void cantUndo() {
        intents().isIrreversible = true;
    }

    public void stopAtEnd() {
        intents().stops = true;
    }

    /** Makes the running handler end as if it had thrown this refusal. */
    public void refuseAtEnd(Throwable cause) {
        intents().refusal = cause;
    }

    /** Makes the running handler fail when it returns, which rolls it back without a restart. */
    public void failAtEnd(Throwable cause) {
        intents().failure = cause;
    }

    /** Deletes the state and stops the actor if the turn succeeds. */
    public void deleteAtEnd() {
        intents().deletes = true;
    }

    public boolean isDeleting() {
        return collected().deletes;
    }

    /** Erases the storage if the running turn succeeds, or else with the next one. */
    public void eraseAtEnd(Rewrite rewrite) {
        intents().erasure = rewrite;
    }

    /** Makes the next bookkeeping a snapshot, if it has an instance or the state is a tombstone. */
    public void snapshotAtEnd() {
        intents().needsSnapshot = true;
    }

    /**
     * Notes that the running or next turn records the refusal of a message. If nothing else changes, a keyed actor without a
     * state keeps that record as a tombstone, which expires.
     */
    public void recordsRefusal() {
        intents().recordsRefusal = true;
    }

    /** See {@link DeferredEffects#beforeBlocking}. */
    public void beforeBlocking() {
        if (effects().isHolding() && discardsEffects()) {
            throw new IllegalStateException(
                    actor.path() + " must not ask another actor in a hook that sees fields which were rolled back");
        }
        effects().beforeBlocking(new BlockedHandler(changesBehindReplies()));
    }

    /** Returns the source of the uncommitted changes that a callback's reply could reveal. */
    private Supplier<byte @Nullable []> changesBehindReplies() {
        var state = persistence.state().tracker();
        if (state == null || !effects().isHolding() || !actor.isDurable() || !actor.owesRepliesFromMemory()) {
            return () -> null;
        }
        var instance = actor.instance();
        var behaviors = actor.behaviors();
        return () -> state.encodeUncommitted(instance, behaviors);
    }

    // ---- messages that leave before the commit; see ReadOnlyRule

    public RepeatableTurn repeatable() {
        var known = Objects.requireNonNullElseGet(collected().repeatable, () -> ReadOnlyRule.attemptOf(actor));
        intents().repeatable = known;
        return known;
    }

    public OnceAsks onceAsks() {
        var known = Objects.requireNonNullElseGet(
                collected().onceAsks, () -> new OnceAsks(actor, persistence, OnceAsks.scopeOf(actor.input())));
        intents().onceAsks = known;
        return known;
    }

    /** Makes the changes of a marked message distinguishable from earlier bookkeeping, and reversible. */
    private void prepareIfMarked() {
        var mark = actor.receivedMark();
        if (mark != null && persistence.hasChangedParts()) {
            commitCallbacks();
        }
        if (mark != null && mark.isStrict() && actor.isDurable()) {
            persistence.keepBaselines(actor.instance());
        }
    }

    /** Returns the handler's ending, or a failure if it has broken the rule as a sender or as a receiver. */
    private Ending checked(Input input, Ending ending) {
        boolean hasReturned = ending instanceof Ending.Returned;
        var failure = input.way().isRetried() ? awaitReads(hasReturned) : hasReturned ? rejectedChange() : null;
        if (input.way().isRetried() && policy() == Policy.V3 && OnceAsks.areStored(persistence, input)) {
            onceAsks().attemptEnded(hasReturned && failure == null && !(ending instanceof Ending.Stashed));
        }
        return failure == null ? ending : new Ending.Failed(failure);
    }

    /** See {@link ReadOnlyRule#awaitReads}. */
    public @Nullable AskException awaitReads(boolean succeeds) {
        var attempt = collected().repeatable;
        return attempt == null ? null : ReadOnlyRule.awaitReads(actor, attempt, succeeds);
    }

    /** Returns the exception for a change by a read-only message or its callback, or null if the turn may be committed. */
    public @Nullable AskException rejectedChange() {
        var mark = ReadOnlyRule.restrictionOf(actor);
        if (mark == null || !hasChanges()) {
            return null;
        }
        var field = persistence.changedField();
        var what = field != null
                ? field
                : isDeleting() || collected().erasure != null ? "the state" : persistence.changedPart();
        var advice = field == null ? "" : "If that field is only a cache or a statistic, declare it transient";
        var rejection =
                ReadOnlyRule.changed(actor, mark, what + " of " + actor.path() + " with " + currentName(), advice);
        intents().failure = rejection;
        return rejection;
    }

    /** Whether the handler, which must have returned, has changed the state or added a durable effect. */
    public boolean hasChanges() {
        return actor.isDurable() && (collected().deletes || collected().erasure != null || persistence.hasChanges());
    }

    // ---- committing

    /** The actions come first, so that the receiver of a reply finds the name of a stopped actor free. */
    private void commit() {
        act();
        append();
        finish();
    }

    void act() {
        if (intents != null) {
            intents.act();
        }
        if (collected().stops) {
            actor.requestStop();
        }
    }

    void append() {
        persistence.append(ifCurrent(actor.instance()), writes());
    }

    private @Nullable Object ifCurrent(@Nullable Object instance) {
        return fields == Fields.CURRENT ? instance : null;
    }

    private Intents writes() {
        if (intents != null && fields != Fields.CURRENT) {
            intents.erasure = null;
        }
        return collected();
    }

    /** Ends the turn. Its effects now wait for the last change. */
    void finish() {
        var done = collected();
        intents = null;
        if (done.deletes) {
            actor.requestStop();
        }
        if (done.hasUndo() && policy().undoesEveryAction()) {
            effects().hold(done);
        }
        effects().end(persistence.isLoaded());
    }

    /** Commits what the running handler has done so far, and blocks until that is durable. */
    public void checkpoint() {
        commit();
        begin();
        persistence.awaitWrites();
    }

    // ---- rolling back

    /** Undoes what the running handler has done so far, as after a refusal. It may go on to make new changes. */
    public void rollBack(Throwable refusal) {
        restore(refusal, true);
        actor.forgetAnswer();
    }

    /**
     * Rolls the turn back in place. That creates new objects for the changed fields, and touches nothing that was derived from
     * the old ones, such as an index in a transient field. An instance that may hold such state is replaced after the turn.
     *
     * @throws dev.casty.StateException if the fields can't be restored
     */
    private void restore(Throwable cause, boolean isRefusal) {
        if (!actor.isDurable()) {
            return; // it has no committed state to return to
        }
        boolean mayHoldDerivedState = actor.actorType().mayHoldDerivedState();
        boolean hadSwitched = collected().resetStack();
        var behaviors = actor.behaviors();
        boolean hadChanged = persistence.restoreFields(actor::restoreBehaviors) || hadSwitched;
        boolean isStale = mayHoldDerivedState && hadChanged || !isRefusal && wereRecreated(behaviors);
        if (intents != null) {
            intents.discardWrites();
            if (hadChanged || !isRefusal || undoesEveryAction()) {
                boolean hadHandles = intents.undoActions(isRefusal && !isInTransaction() ? Target.OWN_TIMER : null);
                isStale |= mayHoldDerivedState && hadHandles || intents.isIrreversible;
                intents.stops = false;
            }
        }
        var input = actor.input();
        // An earlier asker keeps waiting, unless its ReplyTo may have been in a field that isn't restored.
        Predicate<DeferredEffect> isSuperseded =
                each -> input.isAnsweredBy(each) || each instanceof HeldReply && !mayHoldDerivedState;
        effects().discardAndContinue(cause, isRefusal, hadChanged, isSuperseded);
        input.rolledBack();
        staleCause = isStale && staleCause == null ? cause : staleCause;
    }

    /** Undoes a transaction that has not been prepared. {@link TransactionTurns#end} must follow. */
    public void rollBackTransaction(Throwable cause) {
        if (!collected().isIrreversible && tryToRestore(cause)) {
            finish();
        } else {
            fail(cause);
            staleCause = cause;
        }
    }

    private boolean tryToRestore(Throwable cause) {
        try {
            restore(cause, false);
            return staleCause == null;
        } catch (RuntimeException e) { // the fields can't be restored, so a new instance gets them from the journal
            return false;
        }
    }

    /** Whether a rollback has had to replace these behaviors, so that the changes of their callbacks would be lost. */
    boolean wereRecreated(List<Behavior> behaviors) {
        return !behaviors.isEmpty() && actor.behaviors().stream().noneMatch(each -> each == behaviors.getFirst());
    }

    void replaceIfStale() {
        var cause = staleCause;
        if (cause != null) {
            staleCause = null;
            abandonInstance();
            actor.replaceInstance(cause);
        }
    }

    /** Stops writing the instance's fields, because its last hook might copy rolled-back changes into them. */
    public void abandonInstance() {
        fields = fields == Fields.CURRENT ? Fields.ROLLED_BACK : fields;
    }

    /** Like {@link #abandonInstance}, for fields with the changes of a transaction that is not known to be committed. */
    void abortInstance() {
        fields = Fields.ABORTED;
    }

    boolean isInstanceAbandoned() {
        return fields != Fields.CURRENT;
    }

    /** Discards the running turn, if there is one. Its changes to the fields are discarded with the instance. */
    public void fail(Throwable cause) {
        fields = isInTransaction() ? Fields.ABORTED : fields;
        abandonInstance();
        staleCause = null;
        discard(cause);
        effects().endFailed();
        effects().setInTransaction(false);
    }

    /** Discards the effects of the running turn, which continues. Outside of a transaction, a requested stop stays. */
    public void discard(Throwable cause) {
        if (intents != null && undoesEveryAction()) {
            intents.undoActions(null);
            intents.stops &= !isInTransaction();
        }
        act();
        intents = null;
        persistence.state().rollBack();
        effects().discard(cause);
    }

    // ---- transactions

    public boolean isInTransaction() {
        return effects().isInTransaction();
    }

    public TransactionTurns transactions() {
        if (transactions == null) {
            transactions = new TransactionTurns(this);
        }
        return transactions;
    }

    public boolean hasQueuedCommits() {
        return transactions != null && transactions.hasQueuedCommits();
    }

    /** Returns whether a message must wait for {@link #settleQueuedCommits}, which is then requested. */
    public boolean putsOff(boolean mayFollowQueued) {
        boolean mustWait = !mayFollowQueued || persistence.writeFailure() != null;
        if (mustWait) {
            actor.settleSoon();
        }
        return mustWait;
    }

    /** Blocks until the queued commits have an outcome, and undoes those that have failed. */
    public void settleQueuedCommits() {
        if (hasQueuedCommits()) {
            transactions().settleQueuedCommits();
        }
    }
}
