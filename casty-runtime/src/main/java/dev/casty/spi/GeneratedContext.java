package dev.casty.spi;

import dev.casty.ActorContext;
import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.MessageHasNoCodecException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The base of every generated context. It has everything that doesn't depend on the actor's own messages and
 * behaviours. For the rest it has untyped methods, to which the generated ones delegate.
 *
 * @param <R> the generated ref class of the actor
 */
public abstract class GeneratedContext<R extends ActorRef> implements ActorContext<R> {
    private final ActorCell cell;
    private final R self;

    /** For generated classes, called by their {@link ActorType#context}. */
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
    public final long fencingToken() {
        return cell.fencingToken();
    }

    @Override
    public final <C extends ActorRef> C deliverTo(C receiver) {
        return cell.deliverTo(receiver);
    }

    @Override
    public final Optional<String> deliveryId() {
        return cell.deliveryId();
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
        cell.refuse(cause);
    }

    @Override
    public final void unbecome() {
        cell.unbecome();
    }

    /** Delivers a message once, after a delay. */
    protected final Cancellable scheduleMessage(Duration delay, Object message) {
        return cell.schedule(delay, message);
    }

    /** Delivers a message again and again. */
    protected final Cancellable tickMessage(Duration interval, Object message) {
        return cell.tick(interval, message);
    }

    /** Delivers a message once, after a delay, whatever happens until then. */
    protected final void remindOnce(String name, Duration delay, Object message) {
        cell.remind(name, delay, Duration.ZERO, message);
    }

    /** Delivers a message once, at a time, whatever happens until then. */
    protected final void remindOnce(String name, Instant time, Object message) {
        cell.remind(name, time, Duration.ZERO, message);
    }

    /** Delivers a message again and again, whatever happens, the first time after one interval. */
    protected final void remindAgain(String name, Duration interval, Object message) {
        cell.remind(name, interval, requirePositive(interval), message);
    }

    /** Delivers a message again and again, whatever happens, the first time at {@code first}. */
    protected final void remindAgain(String name, Instant first, Duration interval, Object message) {
        cell.remind(name, first, requirePositive(interval), message);
    }

    /** For a message that can't be written, and so can't be kept until it is to come. */
    protected static MessageHasNoCodecException noCodecOf(Object message) {
        return new MessageHasNoCodecException("a " + message.getClass().getName()
                + " can't be written, so no reminder can bring it: make it a record of types that can be written");
    }

    private static Duration requirePositive(Duration interval) {
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("a reminder's interval is longer than zero, not " + interval);
        }
        return interval;
    }

    /** Delivers a message when no other has come for this time. */
    protected final void receiveTimeoutMessage(Duration timeout, Object message) {
        cell.receiveTimeout(timeout, message);
    }

    /** Delivers a message when another actor has stopped. */
    protected final void watchMessage(ActorRef ref, Object message) {
        cell.watch(ref, message);
    }

    /** Puts a behaviour on top. */
    protected final <B extends Behavior> void becomeBehavior(B behavior, Handlers<B> handlers) {
        cell.become(behavior, handlers);
    }

    /** Puts a behaviour in place of the current one. */
    protected final <B extends Behavior> void replaceBehavior(B behavior, Handlers<B> handlers) {
        cell.replace(behavior, handlers);
    }
}
