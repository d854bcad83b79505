package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.durable.PersistentActor;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.effects.ActorEffects;
import dev.casty.runtime.durable.effects.EventEmitter;
import dev.casty.runtime.durable.effects.ReminderSchedule;
import dev.casty.runtime.durable.effects.Unstashing;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.runtime.durable.effects.context.ReceiverLocator;
import dev.casty.runtime.durable.effects.saga.SagaInterpreter;
import dev.casty.runtime.durable.effects.stream.EventReads;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.spi.Target;
import dev.casty.telemetry.MessageInfo;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects a durable cell with the {@link ActorEffects} of its current activation. */
final class CellEffects implements EffectHost {
    private final Cell cell;
    private final Turn turn;
    private final @Nullable LeaseGate gate;

    private CellEffects(Cell cell) {
        this.cell = cell;
        turn = cell.turn();
        gate = cell.gate();
    }

    /** Returns a durable cell's effects, creating them if it has none for its current state. */
    static ActorEffects of(Cell cell) {
        var cold = cell.cold();
        if (cold.effects == null || cold.effects.closeIfOutdated()) {
            cold.effects = new ActorEffects(
                    new CellEffects(cell), cell.turn(), cell.environment().effects());
        }
        return cold.effects;
    }

    /** Returns the interpreter of a saga, for questions that run none of its methods. */
    static SagaInterpreter<?> interpreter(Cell cell, SagaActor<?> saga) {
        return new SagaInterpreter<>(saga, cell.context(), cell, receiver -> {}, of(cell).saga());
    }

    /** Runs the work that is due. */
    static void remind(Cell cell) {
        LeaseGate.run(cell.gate(), false, () -> ifPresent(cell, ActorEffects::wake));
    }

    static void ifPresent(Cell cell, Consumer<ActorEffects> action) {
        var cold = cell.coldIfAny();
        if (cold != null && cold.effects != null) {
            action.accept(cold.effects);
        }
    }

    /**
     * Returns the ref for {@code deliverTo} or one of its variants.
     *
     * @throws IllegalStateException if the sender is not durable
     */
    static ActorRef deliveringRef(Cell sender, ActorRef receiver, DeliveryTerms.Kind kind) {
        forDelivery(sender);
        var ref = GeneratedRef.of(receiver);
        var type = ref.actorType().standsFor();
        if (kind == DeliveryTerms.Kind.TO_EXISTING && (type.key() == null || !type.durable())) {
            throw new IllegalArgumentException(
                    "the receiver of deliverToExisting must be a durable keyed actor, but was " + receiver
                            + ": use deliverTo");
        }
        return ref.actorType().ref(new DeliveryTarget(sender, ref, kind));
    }

    static void call(Cell cell, ActorRef receiver, Object message, @Nullable Duration timeout) {
        cell.checkAlive("call");
        var effects = requireDurable(cell, "its calls", "use askAsync with ctx.pipeToSelf");
        if (!cell.isHolding()) {
            throw new IllegalStateException(cell.path() + " must use call only in its handlers and hooks");
        }
        effects.call(GeneratedRef.of(receiver), message, timeout);
    }

    /** Replies through a {@code ReplyTo} that was read from a state or a message. */
    static void answerRequest(Cell cell, StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        if (!cell.isHolding() || !cell.isAlive()) {
            throw new IllegalStateException("a stored ReplyTo of a once request or a call must be used in a handler of"
                    + " the durable actor that received it, but was used by " + cell.path());
        }
        of(cell).answer(request, reply, failure);
    }

    private static ActorEffects forDelivery(Cell cell) {
        cell.checkAlive("deliverTo");
        return requireDurable(cell, "its deliveries", "send the message without deliverTo");
    }

    private static ActorEffects requireDurable(Cell cell, String feature, String alternative) {
        if (!cell.hasDurableState()) {
            throw new IllegalStateException(cell.path()
                    + (cell.type().durable()
                            ? " was spawned with durable(false), so it can't persist " + feature
                                    + ": remove that option"
                            : " is not durable, so it can't persist " + feature + ": annotate "
                                    + cell.type().name() + " with @Durable")
                    + ", or " + alternative + " if losing it is acceptable");
        }
        return of(cell);
    }

    static ReminderSchedule reminders(Cell cell, String method) {
        cell.checkAlive(method);
        var effects = requireDurable(cell, "its reminders", "schedule the message with ctx.schedule(...)");
        if (!cell.turn().persistence().wakesActors()) {
            throw new IllegalStateException("the journal of " + cell.path() + " does not store wake times, so it can't"
                    + " hold reminders: use a FileJournal, or implement OpenJournal.due(...)");
        }
        return effects.reminderSchedule();
    }

    static EventEmitter emitter(Cell cell) {
        return requireDurable(cell, "its events", "send them as messages").emitter();
    }

    static void answerEventRequest(Cell cell, Ask ask) {
        var persistence = cell.plan().durable() ? cell.persistence() : null;
        EventReads.answer(
                ask, cell.path(), persistence, cell.environment().effects().eventWatches());
    }

    /** Continues the work that the state contains, after a start, a restart or a merge. */
    static void start(Cell cell) {
        var parts = cell.partsIfAny();
        if (parts != null && parts.hasEffects()) {
            cell.environment().effects().wakeControl().activated(cell.path());
            reportPendingWork(cell);
            of(cell).started();
        }
        if (cell.hasUnstashed()) {
            Unstashing.restoreOrder(cell.ensureStash());
        }
    }

    /** Keeps the unstashed requests of a keyed actor in line for its next activation. */
    static void requeueRequests(Cell cell) {
        var effects = cell.cold().effects;
        if (effects != null && cell.hasUnstashed() && cell.isKeyed()) {
            Unstashing.requeueRequests(cell.ensureStash(), effects);
        }
    }

    /** Ends the retries of the current activation, if it has any. */
    static void close(Cell cell, boolean isMoving) {
        var cold = cell.coldIfAny();
        if (cold != null && cold.effects != null) {
            cold.effects.close(isMoving);
            cold.effects = null;
        }
    }

    /** Removes the effects from the stash of an instance that stays, and that will get them from a newly read state. */
    static void clearStash(Cell cell) {
        cell.ensureStash()
                .removeIf(each -> each instanceof Input input
                        && input.endsWithInstance()
                        && input.way().isRetried());
    }

    static PersistentActor.TombstoneData beforeDeletion(Cell cell) {
        var cold = cell.cold();
        if (cell.type().events() != null && cell.plan().durable()) {
            emitter(cell); // creates the effects, which end the stream
        }
        var parts = cell.partsIfAny();
        if (parts != null && (parts.hasRequests() || parts.hasStash() || cell.instanceIfAny() instanceof SagaActor)) {
            of(cell); // a start or stop hook runs without the effects, which end the requests and the stash
        }
        if (cold.effects != null) {
            requeueRequests(cell);
            cold.effects.deleted(outlivingDeletion(cell));
        }
        if (parts != null && parts.hasMarks()) {
            parts.marks().forEachSequence(cell.environment().effects().deferredSequences::closeNow);
        }
        close(cell, false);
        if (cell.parent() != null) {
            Children.of(StoredSpecs.rootOf(cell)).setPendingWork(cell.path(), false);
            reportReminders(cell, false);
            return new PersistentActor.TombstoneData(false, StoredSpecs.ownIfEncodable(cell));
        }
        var children = cold.children;
        boolean needsSpec = parts != null && parts.hasStashedMessages() && !cell.isKeyed();
        return new PersistentActor.TombstoneData(
                children != null && children.havePendingWork(), needsSpec ? StoredSpecs.ownIfEncodable(cell) : null);
    }

    /** Selects the unstashed effects, if the runtime can create the next incarnation for them. */
    private static Predicate<InboxItem> outlivingDeletion(Cell cell) {
        var parts = cell.partsIfAny();
        if (parts == null || !parts.hasStashedMessages() || !canBeginIncarnation(cell)) {
            return any -> false;
        }
        var stashed = Unstashing.effectsLeftIn(cell.ensureStash(), cell.turn());
        return item -> !stashed.contains(item);
    }

    /** Only its parent can create a child, and an erasure removes the constructor arguments. */
    private static boolean canBeginIncarnation(Cell cell) {
        return cell.isKeyed()
                || cell.parent() == null
                        && !cell.wasErased()
                        && (cell.isClustered() || StoredSpecs.ownIfEncodable(cell) != null);
    }

    /** Passes the wake time of an entry that is being written to the system's waker, and notifies the effects. */
    static void scheduleWakeUp(Cell cell, long wakeMillis, OpenJournal journal) {
        var effects = cell.cold().effects;
        if (effects != null) {
            effects.entryAppended();
        }
        cell.environment().wakeAt(effects == null ? wakeMillis : effects.nextWakeMillis(wakeMillis), journal);
        reportPendingWork(cell);
    }

    /** Implements {@link HostedActor#checkReminders}. Thread-safe. */
    static void wakeDescendant(Cell ancestor, List<String> names) {
        Children.find(ancestor, names, found -> {
            if (found != null) {
                found.tellSystem(SystemMessage.Remind.INSTANCE);
            } else {
                ancestor.environment().wakeMissing(ancestor, names);
            }
        });
    }

    /** Reports to the top-level ancestor whether this actor's reminders or deliveries will reactivate it. */
    private static void reportPendingWork(Cell cell) {
        var parts = cell.partsIfAny();
        if (parts != null && cell.parent() != null) {
            Children.of(StoredSpecs.rootOf(cell)).setPendingWork(cell.path(), parts.hasPendingWork());
            if (parts.hasReminders()) {
                reportReminders(cell, parts.hasPendingReminder());
            }
        }
    }

    /**
     * A local ancestor stores which descendants have reminders. It may be deleted in a later run that has not spawned
     * them, and must then leave a tombstone. The cluster needs none, because it never creates an actor without a state.
     */
    private static void reportReminders(Cell child, boolean hasReminders) {
        var root = StoredSpecs.rootOf(child);
        var effects = child.cold().effects;
        if (root.isClustered() || !root.plan().durable() || effects != null && !effects.isNewReport(hasReminders)) {
            return;
        }
        var path = child.path();
        root.runWithLease(() -> {
            var persistence = root.persistence();
            if (persistence != null && persistence.isLoaded() && !root.isStopped()) {
                of(root).descendantHasReminders(path, hasReminders);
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
    public void runInTurn(boolean isForCaller, Runnable task) {
        cell.runInTurn(gate == null ? task : () -> LeaseGate.run(gate, isForCaller, task));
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

    /** The target of a {@code deliverTo} ref, which puts each message into the sender's outbox. */
    private static final class DeliveryTarget implements Target, DeliveryBacklog.Source, StoredMessage.Forwarder {
        private final Cell sender;
        private final GeneratedRef receiver;
        private final DeliveryTerms.Kind kind;

        DeliveryTarget(Cell sender, GeneratedRef receiver, DeliveryTerms.Kind kind) {
            this.kind = kind;
            this.sender = sender;
            this.receiver = receiver;
        }

        @Override
        public DeliveryBacklog backlog() {
            return forDelivery(sender).backlog();
        }

        @Override
        public void tell(Object message) {
            inHandler().deliver(receiver, Objects.requireNonNull(message, "message"), kind);
        }

        @Override
        public void forward(Object message, StoredMessage stored) {
            inHandler().forward(receiver, message, stored, kind);
        }

        private ActorEffects inHandler() {
            var effects = forDelivery(sender);
            if (!sender.isHolding()) {
                throw new IllegalStateException(sender.path() + " must use deliverTo only in its handlers and hooks");
            }
            return effects;
        }

        @Override
        public @Nullable Object ask(Object message, @Nullable Duration timeout) {
            throw noReply(message);
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
            throw noReply(message);
        }

        private UnsupportedOperationException noReply(Object message) {
            var problem = "a delivery can't be asked, because its sender may restart before the reply";
            return new UnsupportedOperationException(Descriptions.howToSend(message)
                    .map(advice -> problem + ". " + advice)
                    .orElse(problem + ": have " + receiver + " deliver a message back, or ask it without deliverTo"));
        }

        @Override
        public String path() {
            return receiver.path();
        }

        @Override
        public ActorSystem system() {
            return receiver.target().system();
        }
    }
}
