package dev.casty.runtime.cell;

import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.PersistentActor;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.Unstashing;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.saga.SagaInterpreter;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.telemetry.MessageInfo;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects a {@link DurableActor} with its {@link ActorEffects}, and keeps its ancestors informed of them. */
final class CellEffects implements EffectHost {
    private final Cell cell;
    private final Turn turn;
    private final @Nullable LeaseGate gate;

    CellEffects(DurableActor durable) {
        cell = durable.cell();
        turn = durable.turn();
        gate = durable.gate();
    }

    /** Returns the interpreter of a saga, for questions that run none of its methods. */
    static SagaInterpreter<?> interpreter(DurableActor durable, SagaActor<?> saga) {
        var cell = durable.cell();
        return new SagaInterpreter<>(
                saga, cell.context(), cell, receiver -> {}, durable.effects().saga());
    }

    /** Continues the work that the state contains, after a start, a restart or a merge. */
    static void start(DurableActor durable) {
        var cell = durable.cell();
        var parts = durable.partsIfAny();
        if (parts != null && parts.hasEffects()) {
            cell.environment().effects().wakeControl().activated(cell.path());
            reportPendingWork(durable);
            durable.effects().started();
        }
        if (cell.hasUnstashed()) {
            Unstashing.restoreOrder(cell.ensureStash());
        }
    }

    /** Keeps the unstashed requests of a keyed actor in line for its next activation. */
    static void requeueRequests(DurableActor durable) {
        var cell = durable.cell();
        var effects = durable.effectsIfAny();
        if (effects != null && cell.hasUnstashed() && cell.isKeyed()) {
            Unstashing.requeueRequests(cell.ensureStash(), effects);
        }
    }

    /** Removes the effects from the stash of an instance that stays, and that will get them from a newly read state. */
    static void clearStash(Cell cell) {
        cell.ensureStash()
                .removeIf(each -> each instanceof Input input
                        && input.endsWithInstance()
                        && input.way().isRetried());
    }

    static PersistentActor.TombstoneData beforeDeletion(DurableActor durable) {
        var cell = durable.cell();
        if (cell.type().events() != null && cell.plan().durable()) {
            durable.effects().emitter(); // creates the effects, which end the stream
        }
        var parts = durable.partsIfAny();
        if (parts != null && (parts.hasRequests() || parts.hasStash() || cell.instanceIfAny() instanceof SagaActor)) {
            // A start or stop hook runs without the effects, which end the requests and the stash.
            durable.effects();
        }
        var effects = durable.effectsIfAny();
        if (effects != null) {
            requeueRequests(durable);
            effects.deleted(outlivingDeletion(durable));
        }
        if (parts != null && parts.hasMarks()) {
            parts.marks().forEachSequence(cell.environment().effects().deferredSequences::closeNow);
        }
        durable.closeEffects(false);
        if (cell.parent() != null) {
            Children.of(cell.root()).setPendingWork(cell.path(), false);
            reportReminders(durable, false);
            return new PersistentActor.TombstoneData(false, StoredSpecs.ownIfEncodable(cell));
        }
        var children = Children.ifAny(cell);
        boolean needsSpec = parts != null && parts.hasStashedMessages() && !cell.isKeyed();
        return new PersistentActor.TombstoneData(
                children != null && children.havePendingWork(), needsSpec ? StoredSpecs.ownIfEncodable(cell) : null);
    }

    /** Selects the unstashed effects, if the runtime can create the next incarnation for them. */
    private static Predicate<InboxItem> outlivingDeletion(DurableActor durable) {
        var cell = durable.cell();
        var parts = durable.partsIfAny();
        if (parts == null || !parts.hasStashedMessages() || !canBeginIncarnation(cell)) {
            return _ -> false;
        }
        var stashed = Unstashing.effectsLeftIn(cell.ensureStash(), durable.turn());
        return item -> !stashed.contains(item);
    }

    /** Only its parent can create a child, and an erasure removes the constructor arguments. */
    private static boolean canBeginIncarnation(Cell cell) {
        return cell.isKeyed()
                || (cell.parent() == null
                        && !cell.wasErased()
                        && (cell.isClustered() || StoredSpecs.ownIfEncodable(cell) != null));
    }

    /** Passes the wake time of an entry that is being written to the system's waker, and notifies the effects. */
    static void scheduleWakeUp(DurableActor durable, long wakeMillis, OpenJournal journal) {
        var effects = durable.effectsIfAny();
        if (effects != null) {
            effects.entryAppended();
        }
        durable.cell().environment().wakeAt(effects == null ? wakeMillis : effects.nextWakeMillis(wakeMillis), journal);
        reportPendingWork(durable);
    }

    /** Reports to the top-level ancestor whether this actor's reminders or deliveries will reactivate it. */
    private static void reportPendingWork(DurableActor durable) {
        var cell = durable.cell();
        var parts = durable.partsIfAny();
        if (parts != null && cell.parent() != null) {
            Children.of(cell.root()).setPendingWork(cell.path(), parts.hasPendingWork());
            if (parts.hasReminders()) {
                reportReminders(durable, parts.hasPendingReminder());
            }
        }
    }

    /**
     * A local ancestor stores which descendants have reminders. It may be deleted in a later run that has not spawned
     * them, and must then leave a tombstone. The cluster needs none, because it never creates an actor without a state.
     */
    private static void reportReminders(DurableActor durable, boolean hasReminders) {
        var child = durable.cell();
        var root = child.root();
        var effects = durable.effectsIfAny();
        if (root.isClustered() || !root.plan().durable() || (effects != null && !effects.isNewReport(hasReminders))) {
            return;
        }
        var path = child.path();
        root.runWithLease(() -> {
            var ancestor = DurableActor.ifAny(root);
            if (ancestor != null && ancestor.persistence().isLoaded() && !root.isStopped()) {
                ancestor.effects().descendantHasReminders(path, hasReminders);
            }
        });
    }

    @Override
    public Status status() {
        return switch (cell.state()) {
            case STARTING -> Status.STARTING;
            case THROTTLED -> Status.THROTTLED;
            case RUNNING -> cell.instanceIfAny() == null ? Status.DORMANT : Status.RUNNING;
            default -> Status.SUSPENDED;
        };
    }

    @Override
    public boolean isOnOwnThread() {
        return cell.isOnOwnThread();
    }

    @Override
    public GeneratedRef self() {
        return GeneratedRef.of(cell.ref());
    }

    @Override
    public ActorPlan plan() {
        return cell.plan();
    }

    @Override
    public long idleNanos() {
        var passivation = cell.cold().passivation;
        return passivation == null ? Long.MAX_VALUE : passivation.idleNanos();
    }

    @Override
    public @Nullable Object instance() {
        return cell.instanceIfAny();
    }

    @Override
    public CompletableFuture<List<String>> eraseInOutbox() {
        return cell.environment().eraseInOutbox(cell.path());
    }

    @Override
    public String storedPath(String path) {
        return cell.environment().storedPath(path);
    }

    @Override
    public ReceiverLocator receivers() {
        return cell.environment().receivers();
    }

    @Override
    public byte @Nullable [] storedSpec() {
        return StoredSpecs.own(cell);
    }

    @Override
    public void refusedThroughHandle(Throwable cause) {
        Replier.refusedThroughHandle(cell, cause);
    }

    @Override
    public boolean hasMessages() {
        return cell.hasMessages();
    }

    @Override
    public void runBetweenMessages(boolean isForCaller, Runnable task) {
        cell.runBetweenMessages(gate == null ? task : () -> LeaseGate.run(gate, isForCaller, task));
    }

    @Override
    public void enqueueFirst(InboxItem message) {
        cell.ensureStash().addUnstashed(message);
    }

    @Override
    public void enqueueLast(Barrier barrier) {
        cell.enqueue(barrier);
    }

    @Override
    public void setThrottled(boolean on) {

        boolean pauses = on && cell.instanceIfAny() != null;
        if (cell.is(pauses ? CellState.RUNNING : CellState.THROTTLED)) {
            cell.enter(pauses ? CellState.THROTTLED : CellState.RUNNING);
        }
    }

    @Override
    public void wake() {
        cell.tellSystem(SystemMessage.Remind.INSTANCE);
    }

    @Override
    public void passivateIfIdle() {
        cell.tellSystem(SystemMessage.Passivate.INSTANCE);
    }

    @Override
    public Runnable reactivation() {
        var environment = cell.environment();
        var path = cell.path();
        return () -> environment.wake(path);
    }

    @Override
    public void commit(List<DeferredEffect> then) {
        turn.commit(cell.isRunning() ? cell.instanceIfAny() : null, then);
    }

    @Override
    public Object observe(MessageInfo.Kind kind, Object message) {
        return Objects.requireNonNullElse(cell.observe(kind, message), message);
    }
}
