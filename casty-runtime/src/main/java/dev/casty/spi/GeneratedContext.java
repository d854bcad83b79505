package dev.casty.spi;

import dev.casty.ActorContext;
import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.Recipient;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all generated contexts.
 *
 * @param <R> the actor's generated ref class
 * @since 0.1.0
 */
public abstract class GeneratedContext<R extends ActorRef> implements ActorContext<R> {
    private final ActorCell cell;
    private final R self;

    /** Takes the place of the cell's {@code refuse} while a saga runs one of its steps. */
    @Nullable
    Consumer<Throwable> onRefusal;

    /** Constructor for generated subclasses, which {@link ActorType#context} instantiates. */
    protected GeneratedContext(ActorCell cell, R self) {
        this.cell = cell;
        this.self = self;
    }

    final ActorCell cell() {
        return cell;
    }

    @Override
    public final R self() {
        return self;
    }

    @Override
    public final ActorSystem system() {
        return cell.system();
    }

    @Override
    public final <C extends ActorRef> C actor(String name, ActorSpec<C> spec) {
        return cell.actor(name, spec);
    }

    @Override
    public final <C extends ActorRef> C actor(ActorSpec<C> spec) {
        return cell.actor(spec);
    }

    @Override
    public final List<ActorRef> children() {
        return cell.children();
    }

    @Override
    public final void stop() {
        cell.stopSelf();
    }

    @Override
    public final void stop(ActorRef child) {
        cell.stopChild(child);
    }

    @Override
    public final void deleteState() {
        cell.deleteState();
    }

    @Override
    public final void erase() {
        cell.erase();
    }

    @Override
    public final long fencingToken() {
        return cell.fencingToken();
    }

    @Override
    public final <C extends ActorRef> C deliverTo(C receiver) {
        return cell.deliverTo(receiver);
    }

    @Override
    public final <C extends ActorRef> C compensate(C receiver) {
        return cell.compensate(receiver);
    }

    @Override
    public final <C extends ActorRef> C deliverToExisting(C receiver) {
        return cell.deliverToExisting(receiver);
    }

    @Override
    public final Optional<String> deliveryId() {
        return cell.deliveryId();
    }

    @Override
    public final Optional<String> requestId() {
        return cell.requestId();
    }

    @Override
    public final Optional<Throwable> refusal() {
        return cell.refusal();
    }

    @Override
    public final void unwatch(ActorRef ref) {
        cell.unwatch(ref);
    }

    @Override
    public final void stash() {
        cell.stash();
    }

    @Override
    public final void unstash() {
        cell.unstash();
    }

    @Override
    public final void unstashAll() {
        cell.unstashAll();
    }

    @Override
    public final boolean cancelReminder(String name) {
        return cell.cancelReminder(name);
    }

    @Override
    public final boolean hasReminder(String name) {
        return cell.hasReminder(name);
    }

    @Override
    public final Optional<Instant> reminderTime() {
        return cell.reminderTime();
    }

    @Override
    public final long skipMissedTicks() {
        return cell.skipMissedTicks();
    }

    @Override
    public final void cancelReceiveTimeout() {
        cell.cancelReceiveTimeout();
    }

    @Override
    public final <T extends @Nullable Object> void pipeToSelf(
            CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        cell.pipeToSelf(self, stage, done, failed);
    }

    @Override
    public final void reply(@Nullable Object reply) {
        cell.reply(reply);
    }

    @Override
    public final void refuse(Throwable cause) {
        var step = onRefusal;
        if (step == null) {
            cell.refuse(cause);
        } else {
            step.accept(Objects.requireNonNull(cause, "cause"));
        }
    }

    @Override
    public final int openCalls() {
        return cell.openCalls();
    }

    @Override
    public final void unbecome() {
        cell.unbecome();
    }

    /** Implements {@code call}. */
    protected final void callActor(ActorRef receiver, Object message, Duration timeout) {
        cell.call(Objects.requireNonNull(receiver, "receiver"), Objects.requireNonNull(message, "message"), timeout);
    }

    /** Implements {@code call} without a deadline. */
    protected final void callActor(ActorRef receiver, Object message) {
        cell.call(Objects.requireNonNull(receiver, "receiver"), Objects.requireNonNull(message, "message"));
    }

    /** Implements {@code schedule}. */
    protected final Cancellable scheduleMessage(Duration delay, Object message) {
        return cell.schedule(delay, message);
    }

    /** Implements {@code tick}. */
    protected final Cancellable tickMessage(Duration interval, Object message) {
        return cell.tick(interval, message);
    }

    /** Implements {@code remind}. */
    protected final void remindOnce(String name, Duration delay, Object message) {
        cell.remind(name, delay, Duration.ZERO, message);
    }

    /** Implements {@code remind}. */
    protected final void remindOnce(String name, Instant time, Object message) {
        cell.remind(name, time, Duration.ZERO, message);
    }

    /** Implements {@code remindEvery}. */
    protected final void remindAgain(String name, Duration interval, Object message) {
        cell.remind(name, interval, requirePositive(interval), message);
    }

    /** Implements {@code remindEvery}. */
    protected final void remindAgain(String name, Instant first, Duration interval, Object message) {
        cell.remind(name, first, requirePositive(interval), message);
    }

    private static Duration requirePositive(Duration interval) {
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("a reminder's interval must be positive, but was " + interval);
        }
        return interval;
    }

    /** Implements {@code receiveTimeout}. */
    protected final void receiveTimeoutMessage(Duration timeout, Object message) {
        cell.receiveTimeout(timeout, message);
    }

    /** Implements {@code watch}. */
    protected final void watchMessage(ActorRef ref, Object message) {
        cell.watch(ref, message);
    }

    /** Implements {@code watchRecipient}. */
    protected final void watchRecipientMessage(Recipient<?> recipient, Object message) {
        cell.watch(GeneratedRef.watchedBehind(recipient), message);
    }

    /** Implements {@code become}. */
    protected final <B extends Behavior> void becomeBehavior(B behavior, Handlers<B> handlers) {
        cell.become(behavior, handlers);
    }

    /** Implements {@code replace}. */
    protected final <B extends Behavior> void replaceBehavior(B behavior, Handlers<B> handlers) {
        cell.replace(behavior, handlers);
    }

    /** Implements {@code emit}. */
    protected final void emitEvent(Object event) {
        cell.emit(Objects.requireNonNull(event, "event"));
    }

    /** Implements {@code subscribe}. */
    protected final Cancellable subscribeTo(ActorRef emitter, EventPosition after, Class<?>... ignored) {
        return cell.subscribe(
                Objects.requireNonNull(emitter, "emitter"), Objects.requireNonNull(after, "after"), List.of(ignored));
    }

    /** Implements {@code position}. */
    protected final EventPosition eventPosition() {
        return cell.eventPosition();
    }

    /** Returns a reader for the actor's own key, from which {@code emit} takes the keys of followers. */
    protected final KeyReader emitterKey() {
        var key = Objects.requireNonNull(GeneratedRef.of(self).actorType().key(), "key");
        return key.reader(self.path().substring(self.path().lastIndexOf('/') + 1));
    }
}
