package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.durability.ActionTarget;
import dev.casty.runtime.actor.durability.Hook;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.Rollback.Cause;
import dev.casty.runtime.durable.Rollback.Fact;
import dev.casty.runtime.durable.TurnPhase.Event;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
 * <p>{@link TurnPhase} shows the steps of a turn, and {@link Rollback} decides what becomes of one that doesn't succeed. Where possible, the
 * fields are restored in place, so that the timers, children and callbacks of earlier turns stay valid.
 */
public final class Turn {
    private final TurnHost host;
    private final Persistence persistence;
    private TurnPhase phase = TurnPhase.IDLE;
    private @Nullable Intents intents;

    /** Whether the instance's fields have been rolled back, and must not be written. */
    private boolean isAbandoned;

    /** The cause of a rollback after which the instance has to be replaced nonetheless. */
    private @Nullable Throwable staleCause;

    /** Created on first use, because most actors take part in no transaction. */
    private @Nullable TransactionTurns transactions;

    public Turn(TurnHost host, Persistence persistence) {
        this.host = host;
        this.persistence = persistence;
    }

    public TurnHost host() {
        return host;
    }

    public SendingActor actor() {
        return host.cell();
    }

    public TurnPhase phase() {
        return phase;
    }

    void advance(Event event) {
        assert phase.isOpen() == effects().isHolding() : "other threads see a different phase than " + phase;
        phase = phase.after(event);
    }

    public Persistence persistence() {
        return persistence;
    }

    private DeferredEffects effects() {
        return persistence.effects();
    }

    /** Restores the state into an instance. If that has behaviors already, they stay, because callbacks may refer to them. */
    public void recover(Object instance) {
        var committed = persistence.recover(instance);
        var kept = host.behaviors();
        if (kept.isEmpty()
                || !Objects.requireNonNull(persistence.state().tracker(), "state")
                        .tryToRestore(kept, committed)) {
            host.restoreBehaviors(committed);
        }
        isAbandoned = false;
    }

    // ---- the ways in

    /** Handles a message, and supervises its failure. */
    public Ending run(Input input) {
        boolean isHeld = isInTransaction();
        if (!isHeld) {
            early().prepareIfMarked();
            begin();
        } else {
            persistence.wrapAssigned(null); // a start hook may have run in the same turn
        }
        // Asked first, because the work that a failing handler starts itself is undone either way.
        boolean protectsWork = !isHeld && input.way().isRetried() && host.hasWorkToProtect();
        var ending = asIntended(host.invoke(input));
        try {
            persistence.wrapAssigned(actor().current());
            ending = isHeld ? ending : early().checked(input, ending);
            end(input, ending, protectsWork);
        } catch (Throwable e) { // from a codec, or from a @SaveState, @LoadState or @View method
            ending = new Ending.Failed(e);
            rollBack(Cause.FAILURE, e);
        }
        input.ended(actor(), ending);
        if (ending instanceof Ending.Failed(var cause)) {
            var failure = isHeld
                    ? new ActorFailure(cause, actor().current())
                    : new ActorFailure(cause, actor().current(), input.way().isRetried(), input.effectId());
            host.failed(failure, !isAbandoned);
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
            var text = actor().path() + " must not both stash and refuse "
                    + Descriptions.name(Objects.requireNonNull(actor().current(), "message"));
            return new Ending.Failed(new IllegalStateException(text, cause));
        }
        return new Ending.Refused(Refusals.mark(actor().actorType(), cause, host.events()));
    }

    private void end(Input input, Ending ending, boolean protectsWork) {
        switch (ending) {
            case Ending.Returned _ -> complete(input, ending);
            case Ending.Refused(var cause) -> {
                rollBack(Cause.REFUSAL, DeclaredRefusal.unwrap(cause));
                complete(input, ending);
            }
            case Ending.Unhandled _ -> {
                persistence.state().rollBack(); // admitting the message may have changed a part
                complete(input, ending);
            }
            case Ending.Failed(var cause)
            when isRetriedInPlace(input, cause, protectsWork) -> {
                rollBack(Cause.RETRY, cause);
                commit();
            }
            case Ending.Failed(var cause) -> rollBack(Cause.FAILURE, cause);
        }
    }

    private void complete(Input input, Ending ending) {
        var asks = collected().onceAsks;
        if (asks != null) {
            asks.complete(input, ending);
        }
        input.complete(actor(), ending);
        if (!isInTransaction()) {
            commit();
        } else if (ending instanceof Ending.Returned && actor().actorType().mayHoldDerivedState()) {
            // Unlike a handler that refuses, this one can't know that it must leave those fields alone.
            intents().cantUndo();
        }
    }

    private boolean isRetriedInPlace(Input input, Throwable cause, boolean protectsWork) {
        return cause instanceof Exception
                && !(cause instanceof JournalException)
                && !isInTransaction()
                && persistence.canRestoreFields()
                && !collected().isIrreversible
                && (collected().failure != null || (host.skipsRestart(input.effectId()) && protectsWork));
    }

    /** Runs a hook or a callback. If that throws, the caller must roll the turn back as a failure. */
    public void run(Hook body) throws Throwable {
        begin();
        body.run();
        if (discardsEffects()) {
            // A reply that another thread sends during the hook fails too, and its caller must see a rejected write.
            rollBack(
                    Cause.STALE_CODE,
                    Objects.requireNonNullElseGet(
                            persistence.writeFailure(),
                            () -> new IllegalStateException("the hook has seen fields that were rolled back")));
        }
        commit();
    }

    /** The changes of a hook that sees rolled-back fields are discarded, so a message that pays out a field would create money. */
    private boolean discardsEffects() {
        return isAbandoned && actor().actorType().durable();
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
        } catch (RuntimeException | Error e) { // from a codec, or from a @SaveState method
            host.failed(new ActorFailure(e, null), false);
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
            } catch (RuntimeException | Error e) { // from a codec, or from a @SaveState method
                host.failed(new ActorFailure(e, null), false);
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
        } catch (RuntimeException | Error e) {
            // The next turn finds the same change, and fails.
            effects().discard(e);
        }
        finish();
    }

    /** Called after the stop hook, whose write is the last one that can include a snapshot. */
    public void afterStopHook(boolean isPassivating) {
        if (isPassivating && !isAbandoned) {
            persistence.compact(host.instance());
        }
    }

    // ---- collecting

    void begin() {
        advance(Event.BEGIN);
        effects().begin();
    }

    void beginTransaction() {
        advance(Event.HOLD);
        effects().begin();
        effects().beginTransaction();
    }

    Intents collected() {
        return intents == null ? Intents.NONE : intents;
    }

    /** Returns where the running turn, or else the next one, collects its actions. */
    public Intents intents() {
        if (intents == null) {
            intents = new Intents();
        }
        return intents;
    }

    /** Whether a handler or hook is running that may be undone. If not, its actions take effect at once. */
    public boolean isReversible() {
        return phase.isOpen() && persistence.canRestoreFields();
    }

    public boolean isDeleting() {
        return collected().deletes;
    }

    /** See {@link DeferredEffects#beforeBlocking}. */
    public void beforeBlocking() {
        if (!phase.isOpen()) {
            return; // called from a constructor, which has not seen the state
        } else if (discardsEffects()) {
            throw new IllegalStateException(
                    actor().path() + " must not ask another actor in a hook that sees fields which were rolled back");
        }
        requireNoTransaction("wait for another actor");
        if (effects().beforeBlocking(new BlockedHandler(changesBehindReplies()))) {
            intents().hasReleasedEarly = true;
        }
    }

    /** Returns the source of the uncommitted changes that a callback's reply could reveal. */
    private Supplier<byte @Nullable []> changesBehindReplies() {
        var state = persistence.state().tracker();
        if (state == null || !actor().isDurable() || !host.owesRepliesFromMemory()) {
            return () -> null;
        }
        var instance = host.instance();
        var behaviors = host.behaviors();
        return () -> state.encodeUncommitted(instance, behaviors);
    }

    /** Returns the checks for the messages that leave a turn before its commit. */
    public EarlyMessages early() {
        return new EarlyMessages(this);
    }

    /** Whether the handler, which must have returned, has changed the state or added a durable effect. */
    public boolean hasChanges() {
        return actor().isDurable() && (collected().deletes || collected().erasure != null || persistence.hasChanges());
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
            host.requestStop();
        }
    }

    void append() {
        persistence.append(ifCurrent(host.instance()), writes());
    }

    private @Nullable Object ifCurrent(@Nullable Object instance) {
        return isAbandoned ? null : instance;
    }

    private Intents writes() {
        if (intents != null && isAbandoned) {
            intents.erasure = null;
        }
        return collected();
    }

    /** Ends the turn. Its effects now wait for the last change. */
    void finish() {
        var done = collected();
        intents = null;
        if (done.deletes) {
            host.requestStop();
        }
        if (done.hasUndo()) {
            effects().hold(done);
        }
        advance(Event.FINISH); // first, because a released effect may begin the next turn
        effects().end(persistence.isLoaded());
    }

    /** Commits what the running handler has done so far, and blocks until that is durable. */
    public void checkpoint() {
        commit();
        begin();
        persistence.awaitWrites();
    }

    // ---- rolling back

    /**
     * Undoes the running turn, or what its handler has done so far. This is the only way to do that.
     *
     * @param reason what the senders and receivers of the discarded effects are told
     * @throws dev.casty.StateException if the fields can't be restored for a refusal or a retry
     */
    public void rollBack(Cause cause, Throwable reason) {
        switch (cause) {
            case REFUSAL, RETRY -> restore(cause, reason);
            case ABORT -> abort(reason);
            case LATE_ABORT -> reload(reason);
            case STALE_CODE, FAILURE -> discard(cause, reason);
        }
    }

    private Set<Fact> facts() {
        var facts = EnumSet.noneOf(Fact.class);
        addIf(facts, Fact.IN_TRANSACTION, isInTransaction());
        addIf(facts, Fact.DERIVED_STATE, actor().actorType().mayHoldDerivedState());
        addIf(facts, Fact.ABANDONED, isInstanceAbandoned());
        if (intents != null) {
            addIf(facts, Fact.HANDLE, intents.hasActionFor(ActionTarget.HANDLE));
            addIf(facts, Fact.OWN_TIMER, intents.hasActionFor(ActionTarget.OWN_TIMER));
            addIf(facts, Fact.IRREVERSIBLE, intents.isIrreversible);
        }
        return facts;
    }

    private static void addIf(Set<Fact> facts, Fact fact, boolean holds) {
        if (holds) {
            facts.add(fact);
        }
    }

    /** Rolls the turn back in place, which creates new objects for the changed fields. The turn stays open. */
    private void restore(Cause cause, Throwable reason) {
        if (!actor().isDurable()) {
            return; // it has no committed state to return to
        }
        boolean hadSwitched = collected().resetStack();
        var behaviors = host.behaviors();
        var discarded = collected().logsRollback ? namesOfEffects() : new LinkedHashSet<String>();
        boolean hadChanged = persistence.restoreFields(host::restoreBehaviors, discarded::add) || hadSwitched;
        if (collected().logsRollback && (hadChanged || !discarded.isEmpty())) {
            logRollback(discarded.isEmpty() ? Set.of("its behavior") : discarded);
        }
        var facts = facts();
        addIf(facts, Fact.CHANGED, hadChanged);
        addIf(facts, Fact.NEW_BEHAVIORS, wereRecreated(behaviors));
        var rollback = Rollback.of(cause, facts);
        if (intents != null) {
            intents.discardWrites();
            intents.undo(rollback.undone());
            intents.stops = false;
        }
        var input = actor().input();
        // An earlier asker keeps waiting, unless its ReplyTo may have been in a field that isn't restored.
        Predicate<DeferredEffect> isSuperseded =
                each -> input.isAnsweredBy(each) || (each instanceof HeldReply && !facts.contains(Fact.DERIVED_STATE));
        effects().discardAndContinue(reason, cause == Cause.REFUSAL, hadChanged, isSuperseded);
        input.rolledBack();
        if (rollback.instance() == Rollback.Instance.REPLACE && staleCause == null) {
            staleCause = reason;
        }
    }

    /** Names what the handler has asked to commit, apart from its fields. */
    private Set<String> namesOfEffects() {
        var names = new LinkedHashSet<String>();
        var parts = persistence.state().partsIfAny();
        if (parts != null) {
            parts.nameEffects(names::add);
        }
        if (collected().deletes) {
            names.add("its deletion");
        }
        return names;
    }

    private void logRollback(Set<String> changed) {
        var behaviors = host.behaviors();
        var owner = behaviors.isEmpty()
                ? actor().actorType().actorClass()
                : behaviors.getLast().getClass();
        var message = Objects.requireNonNull(actor().current(), "message");
        host.events().rollbacks().discarded(actor().path(), owner, message, changed);
    }

    /** Undoes a transaction that has no entries. {@link TransactionTurns#end} must follow. */
    private void abort(Throwable reason) {
        if (!collected().isIrreversible && tryToRestore(reason)) {
            finish();
        } else {
            discard(Cause.FAILURE, reason);
            staleCause = reason;
        }
    }

    private boolean tryToRestore(Throwable reason) {
        try {
            restore(Cause.ABORT, reason);
            return staleCause == null;
        } catch (RuntimeException _) { // the fields can't be restored, so a new instance gets them from the journal
            return false;
        }
    }

    /** Undoes a transaction whose entries have been dropped, by reading the state again. */
    private void reload(Throwable reason) {
        boolean keepsInstance = Rollback.of(Cause.LATE_ABORT, facts()).instance() == Rollback.Instance.RELOAD;
        collected().resetStack();
        var behaviors = host.behaviors();
        abandonInstance();
        discard(Cause.FAILURE, reason);
        persistence.settle();
        if (keepsInstance) {
            host.reload(reason);
        }
        if (!keepsInstance || wereRecreated(behaviors)) {
            host.replaceInstance(reason);
        }
    }

    /** Discards everything but the changes of the fields. Outside of a transaction, a requested stop stays. */
    private void discard(Cause cause, Throwable reason) {
        var rollback = Rollback.of(cause, facts());
        boolean endsTurn = rollback.instance() == Rollback.Instance.ABANDON;
        if (endsTurn) {
            abandonInstance();
            staleCause = null;
        }
        if (intents != null) {
            intents.undo(rollback.undone());
            intents.stops &= !isInTransaction();
        }
        act();
        intents = null;
        persistence.state().rollBack();
        effects().discard(reason);
        if (endsTurn) {
            advance(Event.FAIL);
            effects().endFailed();
        }
    }

    private boolean wereRecreated(List<Behavior> behaviors) {
        return !behaviors.isEmpty() && host.behaviors().stream().noneMatch(each -> each == behaviors.getFirst());
    }

    void replaceIfStale() {
        var cause = staleCause;
        if (cause != null) {
            staleCause = null;
            abandonInstance();
            host.replaceInstance(cause);
        }
    }

    /** Stops writing the instance's fields, because its last hook might copy rolled-back changes into them. */
    void abandonInstance() {
        isAbandoned = true;
    }

    boolean isInstanceAbandoned() {
        return isAbandoned;
    }

    // ---- transactions

    private boolean isInTransaction() {
        return phase.isInTransaction();
    }

    /** Throws if a transaction holds the actor. The action completes "a handler must not". */
    public void requireNoTransaction(String action) {
        if (isInTransaction()) {
            throw new IllegalStateException(
                    actor().path() + " was asked in a transaction, where a handler must not " + action);
        }
    }

    public TransactionTurns transactions() {
        if (transactions == null) {
            transactions = new TransactionTurns(this);
        }
        return transactions;
    }

    /** Whether earlier transactions have ended without an outcome. That is no phase, because the next one may be running. */
    public boolean hasQueuedCommits() {
        return transactions != null && transactions.hasQueuedCommits();
    }
}
