package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.ReplyTo;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.behavior.BehaviorStack;
import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.durability.ActionTarget;
import dev.casty.runtime.actor.durability.DurableContext;
import dev.casty.runtime.actor.durability.TurnActions;
import dev.casty.runtime.actor.event.LossLog;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Handlers;
import dev.casty.spi.Outcome;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaRun;
import dev.casty.spi.Target;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements the methods of an actor's context by validating each call and passing it to a collaborator of the
 * {@link Cell}. It is an interface of the cell rather than a separate object, so that it adds nothing to an actor's
 * size.
 */
interface CellContext extends ActorCell, StoredReplyTo.Owner {
    Cell cell();

    /** The ref of a clustered actor addresses its name rather than this incarnation. */
    @Override
    default Target target() {
        return cell().environment().targetOf(cell());
    }

    // ---- actions that a rollback undoes

    /** Whether the current handler or hook may be rolled back. If not, its actions take effect at once. */
    default boolean isReversible() {
        var durable = cell().hasCold() ? cell().durability() : null;
        return durable != null && durable.output().isReversible() && cell().isAlive();
    }

    /** The actor must have a journal. */
    default TurnActions actions() {
        return cell().durable().output().actions();
    }

    /** Performs an action that ends earlier work, once the running turn can no longer be rolled back. */
    default void atEnd(ActionTarget target, Runnable action) {
        if (isReversible()) {
            actions().atEnd(target, action);
        } else {
            action.run();
        }
    }

    default void onRollback(ActionTarget target, Runnable undo) {
        if (isReversible()) {
            actions().onRollback(target, undo);
        }
    }

    // ---- children and death watch

    @Override
    default <C extends ActorRef> C actor(String name, ActorSpec<C> spec) {
        var cell = cell();
        SpawnRules.checkName(name);
        SpawnRules.checkChild(spec);
        SpawnRules.checkSpec(spec, cell.hasLastingPath(), cell.path(), cell.environment());
        cell.checkAlive("actor");
        return Children.of(cell).getOrSpawn(name, spec).refFor(spec);
    }

    @Override
    default <C extends ActorRef> C actor(ActorSpec<C> spec) {
        var cell = cell();
        SpawnRules.checkChild(spec);
        SpawnRules.checkSpec(spec, false, cell.path(), cell.environment());
        cell.checkAlive("actor");
        var child = new Cell(cell.environment(), cell, null, spec);
        Children.of(cell).start(child, null);
        return child.refFor(spec);
    }

    @Override
    default void stopChild(ActorRef child) {
        var parent = cell();
        parent.checkOwnThread("stop");
        switch (GeneratedRef.of(child).target()) {
            case Cell cell when cell.parent() == parent -> Children.of(parent).stop(cell);
            case HostedPath stored
            when isChild(stored) -> {
                if (stored.resolve() instanceof Cell cell) {
                    Children.of(parent).stop(cell);
                }
            }
            default ->
                throw new IllegalArgumentException(child + " is not a child of " + parent.path()
                        + ": ctx.stop(child) only stops children; use ctx.system().stop(ref) for other actors");
        }
    }

    private boolean isChild(HostedPath other) {
        var path = other.path();
        return other.system() == cell().system()
                && path.substring(0, path.lastIndexOf('/')).equals(cell().path());
    }

    @Override
    default List<ActorRef> children() {
        cell().checkOwnThread("children");
        return Children.list(cell()).stream()
                .filter(child -> !child.isPlaceholder() && !(child.hasCold() && child.cold().isDiscarded))
                .map(Cell::ref)
                .toList();
    }

    @Override
    default void watch(ActorRef ref, Object message) {
        cell().checkAlive("watch");
        DeathWatch.watch(cell(), ref, Objects.requireNonNull(message, "message"));
    }

    @Override
    default void unwatch(ActorRef ref) {
        cell().checkOwnThread("unwatch");
        DeathWatch.unwatch(cell(), ref);
    }

    // ---- behaviors and the stash

    @Override
    default <B extends Behavior> void become(B behavior, Handlers<B> handlers) {
        pushBehavior(behavior, handlers, cell().behaviorStack());
    }

    @Override
    default <B extends Behavior> void replace(B behavior, Handlers<B> handlers) {
        pushBehavior(behavior, handlers, BehaviorStack.pop(cell().behaviorStack()));
    }

    private void pushBehavior(Behavior behavior, Handlers<?> handlers, @Nullable BehaviorStack below) {
        var cell = cell();
        cell.checkAlive("become");
        switchTo(BehaviorStack.push(Objects.requireNonNull(behavior, "behavior"), handlers, below));
    }

    @Override
    default void unbecome() {
        var cell = cell();
        cell.checkAlive("unbecome");
        switchTo(BehaviorStack.pop(cell.behaviorStack()));
    }

    private void switchTo(@Nullable BehaviorStack next) {
        var cell = cell();
        var before = cell.behaviorStack();
        if (isReversible() && next != before) {
            actions().onBehaviorChange(() -> cell.behaviorStack(before));
        }
        cell.behaviorStack(next);
    }

    @Override
    default void stash() {
        HandlerInvoker.stashCurrent(cell());
    }

    @Override
    default void unstash() {
        cell().checkOwnThread("unstash");
        deferUnstashing(false);
    }

    @Override
    default void unstashAll() {
        cell().checkOwnThread("unstashAll");
        deferUnstashing(true);
    }

    private void deferUnstashing(boolean isForAll) {
        var stash = cell().stashIfAny();
        if (stash != null) {
            cell().atEnd(ActionTarget.OTHER, new Stash.Unstash(stash, isForAll));
        }
    }

    // ---- replies and continuations

    @Override
    default void reply(@Nullable Object reply) {
        Replier.reply(cell(), reply);
    }

    @Override
    default void refuse(Throwable cause) {
        Replier.refuse(cell(), Objects.requireNonNull(cause, "cause"));
    }

    @Override
    default <R extends @Nullable Object> ReplyTo<R> replyTo() {
        return Replier.replyTo(cell());
    }

    @Override
    default Outcome replyWhenDone(@Nullable CompletionStage<?> stage) {
        Replier.replyWhenDone(cell(), stage);
        return Outcome.LATER;
    }

    @Override
    default <R, T extends @Nullable Object> void pipeToSelf(
            R self, CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        var cell = cell();
        cell.checkAlive("pipeToSelf");
        Objects.requireNonNull(stage, "stage");
        Objects.requireNonNull(done, "done");
        Objects.requireNonNull(failed, "failed");
        var continuation = new Continuation<R, T>(cell, done, failed);
        var mark = OriginMark.isInUse() ? ReadOnlyRule.restrictionOf(cell) : null;
        continuation.mark = mark == null ? null : mark.passedOn();
        // Tracking slows down a plain actor's messages, and the outcome of an ask is reported even after a shutdown.
        if (cell.isReplaceable() || !(stage instanceof FutureAsk.Reply)) {
            track(continuation, stage);
        }
        if (!(stage instanceof FutureAsk.Reply reply && reply.continueWith(continuation))) {
            stage.whenComplete(continuation::onOutcome);
        }
    }

    /** Registers callbacks that a shutdown may drop, or whose instance or activation may be replaced before they run. */
    private void track(Continuation<?, ?> continuation, CompletionStage<?> stage) {
        var cell = cell();
        var cold = cell.cold();
        cold.continuations++;
        continuation.activation = cold;
        continuation.outdatedInstances = cold.outdatedInstances;
        var durable = cold.durability;
        if (durable != null) {
            continuation.runner = durable.input().callbackRunner();
            // No rollback takes back an ask that a blocking one has sent, but a retry would register its callbacks
            // again.
            if (cell.type().durable() && cell.input().way().isRetried()) {
                cell.onRollback(ActionTarget.OTHER, continuation::cancel);
            } else if (!FutureAsk.isSourceOf(stage)
                    || FutureAsk.isHeldFor(stage)
                    || !durable.output().hasReleasedEarly()) {
                cell.onRollback(ActionTarget.OTHER, continuation.cancellation(stage));
            }
        }
    }

    // ---- timers and subscriptions

    @Override
    default Cancellable schedule(Duration delay, Object message) {
        if (Objects.requireNonNull(delay, "delay").isNegative()) {
            throw new IllegalArgumentException("delay must not be negative, but was " + delay);
        }
        return startTimer(message, Timers.nanos(delay), 0);
    }

    @Override
    default Cancellable tick(Duration interval, Object message) {
        if (!Objects.requireNonNull(interval, "interval").isPositive()) {
            throw new IllegalArgumentException("interval must be positive, but was " + interval);
        }
        return startTimer(message, Timers.nanos(interval), Timers.nanos(interval));
    }

    private Cancellable startTimer(Object message, long delayNanos, long intervalNanos) {
        var cell = cell();
        cell.checkAlive("schedule or tick");
        Objects.requireNonNull(message, "message");
        UnfinishedWork.started(cell, LossLog.Source.TIMER, message);
        boolean isOfStartHook = cell.is(CellState.STARTING);
        return handleOf(cell.cold().ensureTimers().start(cell, message, delayNanos, intervalNanos, isOfStartHook));
    }

    @Override
    default Cancellable subscribe(ActorRef emitter, EventPosition after, List<Class<?>> ignored) {
        cell().checkAlive("subscribe");
        return handleOf(new CellSubscriber(cell()).subscribe(GeneratedRef.of(emitter), after, ignored));
    }

    /** A rollback cancels a new timer, and a turn cancels one only when it commits. */
    private Cancellable handleOf(Timer timer) {
        var cell = cell();
        if (cell.durability() == null) {
            return timer;
        }
        cell.onRollback(targetOf(timer), timer::cancel);
        return () -> {
            if (cell.isOnOwnThread()) {
                cell.atEnd(targetOf(timer), timer::cancel);
            } else {
                timer.cancel();
            }
        };
    }

    private ActionTarget targetOf(Timer timer) {
        if (timer.message().getClass().isInstance(cell().current())) {
            return ActionTarget.OWN_TIMER;
        }
        return timer.isPending() ? ActionTarget.HANDLE : ActionTarget.OTHER;
    }

    @Override
    default void receiveTimeout(Duration timeout, Object message) {
        var cell = cell();
        cell.checkAlive("receiveTimeout");
        if (!Objects.requireNonNull(timeout, "timeout").isPositive()) {
            throw new IllegalArgumentException("the receive timeout must be positive, but was " + timeout);
        }
        Objects.requireNonNull(message, "message");
        cell.atEnd(ActionTarget.OTHER, () -> {
            Lifecycle.cancelReceiveTimeout(cell.cold());
            cell.cold().receiveTimeout = ReceiveTimeout.start(cell, message, Timers.nanos(timeout));
        });
        UnfinishedWork.started(cell, LossLog.Source.TIMER, message);
    }

    @Override
    default void cancelReceiveTimeout() {
        cell().checkOwnThread("cancelReceiveTimeout");
        cell().atEnd(ActionTarget.OTHER, () -> Lifecycle.cancelReceiveTimeout(cell().coldIfAny()));
    }

    // ---- durable state, deliveries and reminders

    @Override
    default void erase() {
        var cell = cell();
        cell.checkOwnThread("erase");
        cell.requireNoTransaction("erase its state");
        if (!cell.type().durable()) {
            throw new IllegalStateException(cell.path() + " is not durable, so it has no storage to erase");
        }
        if (cell.durability() != null) {
            cell.durable().context().erase();
        }
    }

    @Override
    default void deleteState() {
        var cell = cell();
        cell.checkOwnThread("deleteState");
        if (cell.durability() != null) {
            cell.durable().context().deleteState();
        } else if (cell.type().durable()) {
            cell.requestStop(); // spawned with durable(false), so stopping discards the state
        } else {
            throw new IllegalStateException(cell.path() + " is not durable, so it has no state to delete: annotate "
                    + cell.type().name() + " with @Durable, or call ctx.stop() to just stop it");
        }
    }

    @Override
    default long fencingToken() {
        var cell = cell();
        cell.checkOwnThread("fencingToken");
        long token = cell.durability() == null ? 0 : cell.durable().context().fencingToken();
        if (token == 0) {
            throw new IllegalStateException(cell.path()
                    + " has no fencing token, because its owner is not chosen by consensus: annotate "
                    + cell.type().name() + " with @Durable, and spawn it in a cluster with ClusterScope.replicas(3),"
                    + " whose default consistency is QUORUM");
        }
        return token;
    }

    @Override
    default <C extends ActorRef> C deliverTo(C receiver) {
        return deliveringRef(receiver, DeliveryTerms.Kind.ORDINARY);
    }

    @Override
    default <C extends ActorRef> C compensate(C receiver) {
        return deliveringRef(receiver, DeliveryTerms.Kind.COMPENSATION);
    }

    @Override
    default <C extends ActorRef> C deliverToExisting(C receiver) {
        return deliveringRef(receiver, DeliveryTerms.Kind.TO_EXISTING);
    }

    @SuppressWarnings("unchecked") // the new ref has the same actor type as the receiver
    private <C extends ActorRef> C deliveringRef(C receiver, DeliveryTerms.Kind kind) {
        Objects.requireNonNull(receiver, "receiver");
        return (C) requireDurable("deliverTo", "its deliveries", "send the message without deliverTo")
                .deliveringRef(receiver, kind);
    }

    private DurableContext requireDurable(String method, String feature, String alternative) {
        var cell = cell();
        cell.checkAlive(method);
        if (!cell.hasDurableState()) {
            throw new IllegalStateException(cell.path()
                    + (cell.type().durable()
                            ? " was spawned with durable(false), so it can't persist " + feature
                                    + ": remove that option"
                            : " is not durable, so it can't persist " + feature + ": annotate "
                                    + cell.type().name() + " with @Durable")
                    + ", or " + alternative + " if losing it is acceptable");
        }
        return cell.durable().context();
    }

    private DurableContext calls() {
        return requireDurable("call", "its calls", "use askAsync with ctx.pipeToSelf");
    }

    private DurableContext reminders(String method) {
        return requireDurable(method, "its reminders", "schedule the message with ctx.schedule(...)");
    }

    private DurableContext emitter(String method) {
        return requireDurable(method, "its events", "send them as messages");
    }

    @Override
    default void call(ActorRef receiver, Object message, Duration timeout) {
        Objects.requireNonNull(timeout, "timeout");
        calls().call(receiver, message, timeout);
    }

    @Override
    default void call(ActorRef receiver, Object message) {
        calls().call(receiver, message, null);
    }

    @Override
    default boolean owesReply(StoredReplyTo request) {
        return cell().isHolding()
                && cell().isAlive()
                && cell().durable().context().owesReply(request);
    }

    @Override
    default void answerRequest(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure) {
        var cell = cell();
        if (!cell.isHolding() || !cell.isAlive()) {
            throw new IllegalStateException("a stored ReplyTo of a once request or a call must be used in a handler of"
                    + " the durable actor that received it, but was used by " + cell.path());
        }
        cell.durable().context().answerRequest(request, reply, failure);
    }

    @Override
    default Optional<String> deliveryId() {
        cell().currentMessage("deliveryId");
        return cell().input().deliveryId();
    }

    @Override
    default Optional<String> requestId() {
        cell().currentMessage("requestId");
        return cell().input().requestId();
    }

    @Override
    default Optional<Throwable> refusal() {
        return cell().currentMessage("refusal") instanceof CallResult result
                ? Optional.ofNullable(result.refusal()).map(DeclaredRefusal::unwrap)
                : Optional.empty();
    }

    @Override
    default void remind(String name, Instant first, Duration interval, Object message) {
        reminders("remind").remind(name, first, interval, message);
    }

    @Override
    default void remind(String name, Duration delay, Duration interval, Object message) {
        reminders("remind").remind(name, delay, interval, message);
    }

    @Override
    default boolean cancelReminder(String name) {
        Objects.requireNonNull(name, "name");
        return reminders("cancelReminder").cancelReminder(name);
    }

    @Override
    default boolean hasReminder(String name) {
        Objects.requireNonNull(name, "name");
        return reminders("hasReminder").hasReminder(name);
    }

    @Override
    default Optional<Instant> reminderTime() {
        cell().currentMessage("reminderTime");
        return cell().hasDurableState() ? cell().durable().context().reminderTime() : Optional.empty();
    }

    @Override
    default long skipMissedTicks() {
        cell().currentMessage("skipMissedTicks");
        return cell().hasDurableState() ? cell().durable().context().skipMissedTicks() : 0;
    }

    @Override
    default void emit(Object event) {
        emitter("emit").emit(event);
    }

    @Override
    default EventPosition eventPosition() {
        return emitter("position").eventPosition();
    }

    @Override
    default int openCalls() {
        var cell = cell();
        cell.checkOwnThread("openCalls");
        return cell.hasDurableState() ? cell.durable().context().openCalls() : 0;
    }

    @Override
    default Map<String, String> traceHeaders() {
        var observed = cell().element() instanceof ObservedMessage plain
                ? plain
                : cell().input().observed();
        return observed == null ? Map.of() : Map.copyOf(ObservedMessage.headersOf(observed));
    }

    @Override
    default <R extends @Nullable Object> SagaRun<R> sagaRun(
            SagaActor<R> saga, GeneratedContext<?> context, SagaRun.Refusals refusals) {
        return cell().durable().context().sagaRun(saga, context, refusals);
    }
}
