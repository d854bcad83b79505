package dev.casty.runtime.cell;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.behavior.BehaviorStack;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.durability.DurableInput;
import dev.casty.runtime.actor.durability.DurableOutput;
import dev.casty.runtime.actor.durability.TurnActions;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.ActorInstance;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.Rollback;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.stream.EventReads;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.runtime.durable.transaction.LookupRequest;
import dev.casty.spi.Outcome;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes a {@link DurableActor}'s messages through its {@link Turn}, and holds back what they cause. */
interface DurableMessages extends DurableInput, DurableOutput {
    DurableActor durable();

    Cell cell();

    private Turn turn() {
        return durable().turn();
    }

    private Persistence persistence() {
        return durable().persistence();
    }

    // ---- before the handler

    @Override
    default void enqueued(Object element) {
        if (element instanceof RequestAttempt attempt) {
            var lookups = persistence().lookups();
            if (lookups != null) {
                lookups.start(attempt);
            }
        } else if (element instanceof Ask ask && ask.message() instanceof LookupRequest lookup) {
            lookup.start(ask, persistence().lookups());
        } else if (element instanceof Ask ask) {
            ask.enqueued(cell().environment().clock());
        }
    }

    @Override
    default void beforeBatch() {
        var lost = persistence().ownership().lost();
        if (lost != null) {
            cell().inHook(() -> Supervisor.fail(cell(), lost));
        }
    }

    /** An element may wait for queued commits, for the lookup of its id, or for the lease. */
    @Override
    default boolean admits(Object element) {
        if (turn().hasQueuedCommits() && turn().transactions().putsOff(mayFollowQueued(element))) {
            return false;
        }
        var lookups = persistence().lookups();
        if (lookups != null
                && element instanceof RequestAttempt attempt
                && lookups.mustWait(attempt, () -> cell().tellSystem(SystemMessage.Settled.INSTANCE))) {
            return false;
        }
        var gate = durable().gate();
        return gate == null || gate.admits(element);
    }

    private static boolean mayFollowQueued(Object element) {
        return element instanceof Ask ask
                && ((ask.message() instanceof HoldRequest hold && hold.followsQueued())
                        || ask.message() instanceof LookupRequest);
    }

    @Override
    default void beforeMessage() {
        if (durable().owesReplies()) {
            turn().commitCallbacks();
        }
    }

    @Override
    default @Nullable Input receive(DeliveredMessage delivered) {
        return durable().effects().receive(delivered);
    }

    @Override
    default @Nullable Input receiveRequest(Ask request) {
        return durable().effects().receiveRequest(request);
    }

    /**
     * The withdrawal of a call has to be stored, which a dormant cell can't do without a state. Its sender would retry
     * forever, because a keyed actor is never reported as stopped.
     */
    @Override
    default boolean needsInstance(DeliveredMessage delivered) {
        boolean isWithdrawal = RequestTag.WITHDRAWAL.equals(delivered.tag()) && !delivered.isClosing();
        return (isWithdrawal && cell().isKeyed() && !persistence().isStored()) || receive(delivered) != null;
    }

    @Override
    default boolean isObsolete(Object message) {
        return cell().instance() instanceof SagaActor<?> saga
                && CellEffects.interpreter(durable(), saga).isObsolete(message);
    }

    /** A saga stays in the trace of its start, also after a wait or a crash. */
    @Override
    default ObservedMessage inOwnTrace(ObservedMessage effect) {
        var progress = cell().instance() instanceof SagaActor<?> saga ? saga.sagaProgress() : null;
        return progress == null ? effect : effect.inTrace(progress.origin().trace());
    }

    // ---- the handler

    @Override
    default @Nullable Throwable handle(@Nullable Ask ask) {
        var cell = cell();
        // An ask with an origin belongs to a retried handler, which would lose an attempt.
        boolean mayBeShed = !cell.cold().wasStashed && LoadShedder.mayReject(cell.type());
        if (ask != null
                && mayBeShed
                && ask.origin() == null
                && cell.environment().shedder().sheds(ask)) {
            return null;
        }
        var ending = turn().run(cell.input());
        cell.takeMarks();
        return ending instanceof Ending.Failed failed ? failed.cause() : null;
    }

    /** Implements {@link TurnHost#invoke}. A transaction's messages don't come from the mailbox. */
    default Ending invokeHandler(Input input) {
        var cell = cell();
        if (turn().phase().isInTransaction()) {
            cell.takeMarks();
            cell.cold().element = input;
            var counters = cell.environment().listeners().counterTable(Runner.current());
            if (counters != null) {
                HandlerInvoker.count(input, cell.type(), counters, null);
            }
            HandlerInvoker.warnIfBypassed(cell, Objects.requireNonNull(cell.current(), "message"));
        }
        var message = Objects.requireNonNull(cell.current(), "message");
        var handlers = cell.currentHandlers();
        try {
            int index = handlers.numberOf(message);
            var outcome = index < 0
                    ? invokeResult(cell, message)
                    : handlers.handle(cell.receiver(), index, message, cell.context());
            return HandlerInvoker.endingOf(cell, outcome, handlers, message);
        } catch (Throwable e) {
            return HandlerInvoker.isRefusal(cell, message, e) ? HandlerInvoker.refusal(cell, e) : new Ending.Failed(e);
        }
    }

    /** The result of a call goes to the actor itself, whatever its behavior. */
    private static Outcome invokeResult(Cell cell, Object message) throws Throwable {
        if (!(message instanceof CallResult result)) {
            return Outcome.UNHANDLED;
        } else if (cell.instance() instanceof SagaActor<?> saga) {
            SagaRun.of(saga, cell.context()).answered(result.result());
            return Outcome.ACKNOWLEDGED;
        }
        return result.passTo(cell.type(), cell.instance(), cell.context()) ? Outcome.ACKNOWLEDGED : Outcome.UNHANDLED;
    }

    @Override
    default void answer(Ask ask) {
        var cell = cell();
        if (ask.message() instanceof LookupRequest lookup) {
            if (!lookup.start(ask, durable().lookupsIfRunning())) {
                ask.complete(false);
            }
        } else if (ask.message() instanceof HoldRequest request) {
            HandlerInvoker.recordActivity(cell.cold());
            try {
                cell.environment().holds().serve(turn(), durable()::effects, Dormancy.starter(cell), ask, request);
            } finally {
                cell.takeMarks();
            }
        } else {
            EventReads.answer(
                    ask,
                    cell.path(),
                    persistence(),
                    cell.environment().effects().eventWatches());
        }
    }

    // ---- callbacks

    @Override
    default @Nullable Executor callbackRunner() {
        var creator = persistence().staleInstanceGuard().running(cell().instance());
        if (creator == null) {
            return null;
        }
        return callback -> {
            // The actor may have been passivated and activated again since.
            DurableMessages current = DurableActor.of(cell());
            if (creator.instance() == cell().instance()) {
                current.runCallback(creator, callback);
            } else {
                current.runStaleCallback(creator, callback);
            }
        };
    }

    private void runCallback(ActorInstance creator, Runnable callback) {
        if (creator.losesChangeOf(callback)) {
            throw new IllegalStateException("a callback of " + cell().path()
                    + " modified a collection that a rollback has replaced. It must read the collection"
                    + " from the field again");
        }
        var rejection = turn().early().rejectedChange();
        if (rejection != null) {
            throw rejection;
        }
    }

    /** The actor has restarted, and the callback still refers to the previous instance's fields. */
    private void runStaleCallback(ActorInstance creator, Runnable callback) {
        var cell = cell();
        var guard = persistence().staleInstanceGuard();
        var before = cell.behaviorStack();
        var lostChange = guard.run(creator, callback);
        if (lostChange == null) {
            cell.behaviorStack(BehaviorStack.rebind(
                    cell.behaviorStack(), before, behavior -> guard.recreate(behavior, cell.instance())));
        } else {
            // Not a failure: the current instance is intact, and a restart would make its continuations stale too.
            turn().rollBack(Rollback.Cause.STALE_CODE, lostChange);
            cell.behaviorStack(before);
            cell.publish(new SystemEvent.HookFailed(cell.path(), "ctx.pipeToSelf", lostChange));
        }
    }

    @Override
    default void afterCallback() {
        var gate = durable().gate();
        if (gate != null) {
            gate.afterCallback();
        }
    }

    // ---- after the handler, and between two messages

    @Override
    default void afterMessage(boolean wasFromMailbox) {
        var effects = durable().effectsIfAny();
        if (effects != null) {
            effects.afterMessage(wasFromMailbox);
        }
    }

    @Override
    default void afterBatch() {
        var gate = durable().gate();
        if (gate != null) {
            gate.afterBatch();
        }
    }

    @Override
    default void settleQueuedCommits() {
        if (turn().hasQueuedCommits()) {
            turn().transactions().settleQueuedCommits();
        }
    }

    @Override
    default void wake() {
        LeaseGate.run(durable().gate(), false, () -> durable().withEffects(ActorEffects::wake));
    }

    @Override
    default void runWithLease(Runnable task) {
        LeaseGate.run(durable().gate(), true, task);
    }

    // ---- output

    @Override
    default boolean isHolding() {
        return turn().phase().isOpen();
    }

    @Override
    default void hold(DeferredEffect effect) {
        persistence().effects().hold(effect);
    }

    @Override
    default void beforeBlocking() {
        turn().beforeBlocking();
    }

    @Override
    default void afterBlocking() {
        persistence().effects().afterBlocking();
    }

    @Override
    default void beforeQuery() {
        if (turn().hasQueuedCommits()) {
            persistence().awaitReceipts(0);
        }
    }

    @Override
    default @Nullable TransactionObserver transactionObserver() {
        var effects = durable().effectsIfAny();
        return effects == null ? null : effects.transactionObserver();
    }

    @Override
    default boolean isReversible() {
        return turn().isReversible();
    }

    @Override
    default TurnActions actions() {
        return turn().intents();
    }

    @Override
    default boolean hasChanges() {
        return turn().hasChanges();
    }

    @Override
    default void requireNoTransaction(String action) {
        turn().requireNoTransaction(action);
    }

    @Override
    default void releaseWhenDurable(DeferredEffect effect) {
        persistence().effects().whenDurable(effect);
    }

    @Override
    default void releaseAfterCallback(DeferredEffect reply) {
        persistence().effects().afterCallback(reply);
    }

    @Override
    default boolean helpJournal(BooleanSupplier done) {
        return persistence().journal().help(done);
    }

    @Override
    default boolean hasReleasedEarly() {
        return turn().early().haveLeft();
    }

    @Override
    default RepeatableTurn repeatableTurn() {
        return turn().early().repeatable();
    }

    @Override
    default boolean isRequestOfStep(RetryingRequest request, Ask ask) {
        return cell().instanceIfAny() instanceof SagaActor<?>
                && durable().effects().saga().takesRequest(request, ask);
    }

    @Override
    default long storeRequest(RetryingRequest request) {
        return turn().early().onceAsks().add(request);
    }

    @Override
    default long storeTransaction(String id, Supplier<RequestOutcome> outcome) {
        return turn().early().onceAsks().addTransaction(id, outcome);
    }
}
