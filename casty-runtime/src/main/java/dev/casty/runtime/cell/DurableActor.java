package dev.casty.runtime.cell;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.behavior.BehaviorStack;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.durability.DurableContext;
import dev.casty.runtime.actor.durability.DurableInput;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.durability.DurableOutput;
import dev.casty.runtime.actor.durability.Hook;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.work.Work;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.durable.EmptyStateType;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.RequestLookups;
import dev.casty.runtime.durable.Rollback.Cause;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.TurnHost;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.fields.InitialValues;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.spi.OutdatedInstanceException;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The durable half of a {@link Cell}, for one activation. It owns the {@link Persistence}, the {@link Turn}, the {@link LeaseGate} and
 * the {@link ActorEffects}, and follows the actor's lifecycle with them. {@link DurableMessages} and {@link ContextEffects} implement its
 * other roles. They are interfaces rather than objects, so that they add nothing to an actor's size.
 *
 * <p>A clustered actor that is not durable has this half too, if its ownership is recorded in the journal. Its state is empty.
 */
public final class DurableActor
        implements Durability, DurableLifecycle, DurableMessages, ContextEffects, TurnHost, RequestLookups.Source {
    private final Cell cell;

    private final Turn turn;
    /** Null unless several instances of the application may share the journal. */
    private final @Nullable LeaseGate gate;
    /** Created on first use, and again for each state that is read. */
    private @Nullable ActorEffects effects;

    private boolean isStopDeferred;

    private DurableActor(Cell cell, OpenJournal journal, StateType<Object> state) {
        this.cell = cell;
        var environment = cell.environment();
        var requests = cell.plan().durable() ? environment.requestStore() : null;
        var persistence = new Persistence(this, journal, state, environment.dispatcher(), requests);
        turn = new Turn(this, persistence);
        var guard = persistence.recovery().guard();
        gate = guard == null ? null : new LeaseGate(this, guard);
    }

    /** Implements {@link Environment#durabilityFor}. */
    public static @Nullable Durability create(Cell cell) {
        var name = cell.nameIfAny();
        StateType<Object> state = null;
        if (cell.plan().durable()) {
            state = cell.type().state();
        } else if (name != null
                && cell.parent() == null
                && cell.environment().host().isOwned(name)) {
            state = new EmptyStateType(cell.type().stableName());
        }
        var journal = state == null ? null : cell.environment().journal(cell.path());
        return state == null || journal == null ? null : new DurableActor(cell, journal, state);
    }

    /** Returns the durable half of a cell's current activation, or null. */
    static @Nullable DurableActor ifAny(Cell cell) {
        return (DurableActor) cell.durability();
    }

    static DurableActor of(Cell cell) {
        return Objects.requireNonNull(ifAny(cell), "durability");
    }

    // ---- roles and parts

    @Override
    public DurableInput input() {
        return this;
    }

    @Override
    public DurableOutput output() {
        return this;
    }

    @Override
    public DurableLifecycle lifecycle() {
        return this;
    }

    @Override
    public DurableContext context() {
        return this;
    }

    @Override
    public DurableActor durable() {
        return this;
    }

    @Override
    public Cell cell() {
        return cell;
    }

    Persistence persistence() {
        return turn.persistence();
    }

    Turn turn() {
        return turn;
    }

    @Nullable
    LeaseGate gate() {
        return gate;
    }

    @Nullable
    StateParts partsIfAny() {
        return persistence().state().partsIfAny();
    }

    @Override
    public @Nullable RequestLookups lookupsIfRunning() {
        return cell.is(CellState.RUNNING) ? persistence().lookups() : null;
    }

    // ---- stored effects

    /** Returns the effects, creating them if there are none for the current state. */
    ActorEffects effects() {
        if (effects == null || effects.closeIfOutdated()) {
            effects = new ActorEffects(
                    new CellEffects(this), turn, cell.environment().effects());
        }
        return effects;
    }

    @Nullable
    ActorEffects effectsIfAny() {
        return effects;
    }

    void withEffects(Consumer<ActorEffects> action) {
        if (effects != null) {
            action.accept(effects);
        }
    }

    @Override
    public void startEffects() {
        CellEffects.start(this);
    }

    /** Ends the retries that are in progress. */
    void closeEffects(boolean isMoving) {
        if (effects != null) {
            effects.close(isMoving);
            effects = null;
        }
    }

    @Override
    public int pendingDeliveries() {
        var known = effects;
        return known == null ? 0 : known.pendingDeliveries();
    }

    @Override
    public boolean has(Work work) {
        var known = effects;
        return switch (work) {
            case MESSAGE -> gate != null && gate.hasWaiters();
            case CALLBACK -> known != null && known.hasRunningStages();
            case UNSTORED_REPLY_TO -> known != null && known.owesReplyFromMemory();
            case REPLY_TO -> known != null && known.mayOweReplyFromMemory();
            case EFFECT -> known != null && known.needsActor() && (gate == null || !gate.hasHandedOver());
            default -> false;
        };
    }

    // ---- starting

    /** Workers must not wait for the journal: at startup, more actors recover than there are workers. */
    @Override
    public void prefetch(Runnable then) {
        persistence().recovery().prefetch(cell.environment().effects().stateLocks(), then);
    }

    @Override
    public @Nullable Object recover(boolean isRestart) throws Throwable {
        if (gate != null && gate.beforeStart() && isRestart) {
            Dormancy.decideAgain(cell);
        }
        if (Dormancy.staysDormant(cell, this::findState)) {
            return null;
        }
        var instance = persistence().instanceToRecover(() -> Lifecycle.create(cell));
        recoverInto(instance);
        return instance;
    }

    private Reactivation.Found findState() {
        persistence().recovery().load();
        var parts = partsIfAny();
        return new Reactivation.Found(
                !persistence().exists() && parts == null,
                persistence().isStored(),
                persistence().isTombstone() && (parts == null || !parts.hasStashedMessages()),
                persistence().lastChange() != 0);
    }

    private void recoverInto(Object instance) {
        turn.recover(instance);
        StoredSpecs.update(cell, persistence());
        Residency.recovered(cell, this);
    }

    /** The stored effects start again as after a restart, but the instance's work continues. */
    @Override
    public void reload(Throwable cause) {
        cell.inHook(() -> {
            try {
                reloadInto(cell.instance(), cause);
            } catch (Throwable e) {
                Supervisor.fail(cell, e);
            }
        });
    }

    private void reloadInto(Object instance, Throwable cause) throws Throwable {
        closeEffects(false);
        if (!persistence().resetFields(instance, () -> Lifecycle.create(cell))) {
            replaceInstance(cause);
            return;
        }
        CellEffects.clearStash(cell);
        cell.cold().leavesTombstone = false;
        recoverInto(instance);
        startEffects();
    }

    @Override
    public void run(Hook body) throws Throwable {
        turn.run(body);
    }

    @Override
    public void merge(StateMergeRequest versions) throws Throwable {
        var instance = cell.instance();
        turn.run(() -> {
            if (versions.run(instance, instanceWith(versions.base()), instanceWith(versions.theirs()))) {
                closeEffects(false); // the channels are rebuilt from the merged outbox
                persistence().state().mergeParts(versions.base(), versions.theirs());
            }
        });
        versions.done(null);
        cell.environment().effects().eventWatches().end(cell.path());
        startEffects();
    }

    private Object instanceWith(List<Entry> state) throws Throwable {
        var instance = Lifecycle.create(cell);
        persistence().state().restore(instance, state);
        return instance;
    }

    // ---- failing and restarting

    @Override
    public void fail(Throwable cause) {
        turn.rollBack(Cause.FAILURE, cause);
    }

    /** Whether a callback may change the instance, and then reply. */
    boolean owesReplies() {
        return cell.isDurable()
                && cell.instanceIfAny() != null
                && (UnfinishedWork.has(cell, Work.OWED_REPLY) || has(Work.REPLY_TO));
    }

    @Override
    public void guardReplies() {
        if (owesReplies()) {
            var abandoned = persistence().staleInstanceGuard().abandon();
            forEachOwedReply(ask -> ask.guard(abandoned), handle -> handle.guard(abandoned));
        }
    }

    private void forEachOwedReply(Consumer<Ask> forAsk, Consumer<StoredReplyTo> forRequest) {
        var owed = cell.cold().owedReplies;
        if (owed != null) {
            owed.all().forEach(forAsk);
        }
        withEffects(all -> all.forEachReplyTo(forRequest));
    }

    @Override
    public void stateLost() {
        closeEffects(true);
    }

    @Override
    public boolean isUnreadable() {
        return persistence().recovery().isUnreadable();
    }

    @Override
    public boolean isDisturbedByRestart() {
        return owesReplies() || (effects != null && effects.hasReminderOfStartHook());
    }

    @Override
    public void runLast(Runnable task) {
        persistence().runUnwatched(task);
        guardReplies();
    }

    @Override
    public void instanceEnded() {
        withEffects(ActorEffects::restarted);
    }

    // ---- stopping

    /** Returns whether the fields are current; see {@link LeaseGate#beforeStop}. */
    private boolean beforeStop() {
        return gate == null || gate.beforeStop();
    }

    @Override
    public boolean beforePassivation() {
        boolean isCurrent = beforeStop();
        if (effects != null && effects.closesChannelsFirst()) {
            return false;
        }
        withEffects(ActorEffects::beforePassivation);
        if (isCurrent
                && Passivation.needsSpec(
                        cell, persistence().isStored() && !persistence().isTombstone())) {
            persistence().state().parts().activationRecord().writeSoon();
        }
        return true;
    }

    @Override
    public boolean retireDormant() {
        beforeStop();
        var parts = partsIfAny();
        withEffects(ActorEffects::beforePassivation);
        cell.beginRetirement();
        if (parts != null && parts.isExpiredTombstone()) {
            closeEffects(false);
            persistence().removeTombstone();
        }
        return persistence().isTombstone();
    }

    @Override
    public void stopInstance() {
        boolean isCurrent = beforeStop();
        var instance = cell.instanceIfAny();
        boolean hadEffects = effects != null;
        var cold = cell.cold();
        if (cold.forwarding == null) {
            CellEffects.requeueRequests(this);
        }
        closeEffects(cold.forwarding != null && !cold.passivated && !cell.is(CellState.PASSIVATING));
        if (gate != null) {
            gate.close();
        }
        if (instance != null && isCurrent) {
            runStopHook(instance, hadEffects);
        } else if (instance != null && cell.type().hasStopHook()) {
            // The stop hook is left to the process that has changed the fields, but this object has resources to
            // release.
            Lifecycle.runRestartHook(cell, instance, new ActorFailure(new OutdatedInstanceException(), null));
        } else {
            guardReplies();
        }
        if (hadEffects) {
            turn.commit(null, List.of()); // the last delivery confirmations
        }
    }

    private void runStopHook(Object instance, boolean hadEffects) {
        if (hadEffects && persistence().isTombstone()) {
            // Outcomes that were written with the hook's change would begin an incarnation.
            turn.commit(null, List.of());
        }
        Lifecycle.runStopHook(cell, instance);
        turn.afterStopHook(cell.is(CellState.PASSIVATING) && cell.cold().forwarding == null);
    }

    @Override
    public boolean isSettled() {
        return persistence().isSettled();
    }

    @Override
    public boolean deferStop() {
        boolean mustWait = !isSettled();
        isStopDeferred |= mustWait;
        return mustWait;
    }

    @Override
    public boolean isStopDeferred() {
        return isStopDeferred;
    }

    @Override
    public boolean settle() {
        writeRejected(turn.settle(cell.instanceIfAny()));
        if (!isStopDeferred || !isSettled()) {
            return false;
        }
        isStopDeferred = false;
        return true;
    }

    @Override
    public boolean hasState() {
        return persistence().exists();
    }

    /** Another instance of the application may delete a stored actor. */
    @Override
    public boolean mayHaveEnded() {
        return persistence().isTombstone() || (gate != null && persistence().isStored());
    }

    @Override
    public void stopped() {
        writeRejected(persistence().stopped());
    }

    @Override
    public boolean hasFailedWrite() {
        return persistence().recovery().hasFailedWrite();
    }

    @Override
    public boolean isDeleted() {
        return persistence().isDeleted();
    }

    @Override
    public boolean wasErased() {
        return persistence().wasErased();
    }

    // ---- the memory budget

    @Override
    public void estimateHeap() {
        persistence().estimateHeap();
    }

    @Override
    public long heapBytes() {
        return persistence().heapBytes() + (effects == null ? 0 : effects.heapBytes());
    }

    @Override
    public long idBytes() {
        var parts = partsIfAny();
        return parts != null && parts.hasRequests() ? parts.requests().idBytes() : 0;
    }

    @Override
    public boolean isDue() {
        var parts = partsIfAny();
        return parts != null && parts.wakeMillis() <= wallMillis();
    }

    @Override
    public void parkRetries(long maxHistoryBytes) {
        withEffects(all -> all.parkRetries(maxHistoryBytes));
    }

    @Override
    public boolean hasParkedRetries() {
        return effects != null && effects.parkedRetries() > 0;
    }

    // ---- callbacks from the turn

    @Override
    public Ending invoke(Input input) {
        return invokeHandler(input);
    }

    @Override
    public void forgetAnswer() {
        cell.unmark(HandlerInvoker.Marks.ANSWERED);
    }

    @Override
    public void restoreBehaviors(List<Restored<?>> stack) {
        cell.behaviorStack(null);
        stack.forEach(
                each -> cell.behaviorStack(BehaviorStack.push(each.behavior(), each.handlers(), cell.behaviorStack())));
    }

    @Override
    public boolean hasWorkToProtect() {
        return Supervisor.hasFailingEffects(cell) && UnfinishedWork.isDisturbedByRestart(cell);
    }

    @Override
    public boolean skipsRestart(String effectId) {
        return Supervisor.skipsRestart(cell, effectId);
    }

    @Override
    public void failed(ActorFailure failure, boolean isRolledBack) {
        HandlerInvoker.failed(cell, failure, isRolledBack);
    }

    @Override
    public void replaceInstance(Throwable cause) {
        cell.inHook(() -> Supervisor.of(cell).replaceStaleInstance(cause));
    }

    @Override
    public boolean owesRepliesFromMemory() {
        return UnfinishedWork.has(cell, Work.OWED_REPLY) || has(Work.UNSTORED_REPLY_TO);
    }

    @Override
    public void failOwedReplies() {
        forEachOwedReply(HeldReply::refuseForLostChange, StoredReplyTo::markLostChange);
    }

    @Override
    public EventBus events() {
        return cell.events();
    }

    // ---- callbacks from Persistence

    @Override
    public String path() {
        return cell.path();
    }

    @Override
    public Surroundings surroundings() {
        return cell.surroundings();
    }

    @Override
    public Object instance() {
        return cell.instance();
    }

    @Override
    public List<Behavior> behaviors() {
        return cell.behaviors();
    }

    @Override
    public void requestStop() {
        cell.requestStop();
    }

    @Override
    public boolean isInTransaction() {
        return turn.phase().isInTransaction();
    }

    @Override
    public String storedPath() {
        return cell.environment().storedPath(path());
    }

    @Override
    public void wakeAt(long wakeMillis, OpenJournal journal) {
        CellEffects.scheduleWakeUp(this, wakeMillis, journal);
    }

    @Override
    public byte @Nullable [] encodeSpec() {
        return StoredSpecs.ownIfEncodable(cell);
    }

    @Override
    public TombstoneData beforeDeletion() {
        return CellEffects.beforeDeletion(this);
    }

    @Override
    public boolean existsOnlyByState() {
        // Where states diverge, a tombstone would compete with the state that another node has created.
        boolean mayDiverge = cell.isClustered() && !persistence().ownership().isCoordinated();
        return cell.isKeyed() && !mayDiverge && Children.list(cell).isEmpty();
    }

    @Override
    public boolean hasVaryingValues(InitialValues<Object> values) {
        var environment = cell.environment();
        return values.vary(instance(), environment.effects().initializers(), cell.factory(), environment.provisions());
    }

    @Override
    public long retentionMillis() {
        return cell.type().requestRetention().toMillis();
    }

    @Override
    public boolean rollsBackInPlace() {
        return cell.isDurable();
    }

    @Override
    public @Nullable StoredCopies storedCopies() {
        return cell.environment().storedCopies();
    }

    @Override
    public void audit(StateTracker<Object> state, Object instance) {
        state.audit(cell.environment().stateAudits(), instance, behaviors());
    }

    @Override
    public void beforeTombstone() {
        cell.cold().leavesTombstone = true;
    }

    @Override
    public String messageName() {
        var message = cell.isMarked(HandlerInvoker.Marks.IN_HOOK) ? null : cell.current();
        return message == null ? "" : message.getClass().getSimpleName();
    }

    @Override
    public long wallMillis() {
        return cell.environment().clock().wallMillis();
    }

    @Override
    public void settleSoon() {
        // A snapshot that a passivated actor has abandoned still reports back, and must not reactivate it.
        if (!cell.is(CellState.PASSIVATED)) {
            cell.tellSystem(SystemMessage.Settled.INSTANCE);
        }
    }

    @Override
    public void writeRejected(@Nullable JournalException cause) {
        if (cause != null) {
            Supervisor.writeFailed(cell, cause);
        }
    }
}
