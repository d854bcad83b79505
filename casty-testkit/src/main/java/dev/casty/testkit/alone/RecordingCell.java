package dev.casty.testkit.alone;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.Cancellable;
import dev.casty.ReplyTo;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Handlers;
import dev.casty.spi.Outcome;
import dev.casty.spi.Target;
import dev.casty.stream.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The cell behind the context of {@link Alone}, which records calls as effects instead of executing them. */
final class RecordingCell implements ActorCell {
    private final String self;
    private final EffectLog log;
    private final RecordingSystem system;
    private final List<ActorRef> children = new ArrayList<>();

    RecordingCell(String name, EffectLog log, InstantSource clock) {
        self = "/" + name;
        this.log = log;
        system = new RecordingSystem(log, clock);
    }

    private void called(String method) {
        log.add(new Effect.Called(method));
    }

    @Override
    public ActorSystem system() {
        return system;
    }

    @Override
    public Target target() {
        return new RecordingTarget(log, self, this::system);
    }

    // ---- other actors

    @Override
    public <C extends ActorRef> C actor(String name, ActorSpec<C> spec) {
        var path = self + "/" + name;
        var child = RecordingTarget.ref(spec.type(), log, path, this::system);
        log.add(new Effect.Spawned(path));
        children.add(child);
        return child;
    }

    @Override
    public <C extends ActorRef> C actor(ActorSpec<C> spec) {
        return actor(spec.type().name(), spec);
    }

    @Override
    public List<ActorRef> children() {
        return List.copyOf(children);
    }

    @Override
    public void stopSelf() {
        called("stop");
    }

    @Override
    public void stopChild(ActorRef child) {
        children.remove(child);
        called("stop(" + child.path() + ")");
    }

    @Override
    public void watch(ActorRef ref, Object message) {
        log.add(new Effect.Watches(ref.path(), message));
    }

    @Override
    public void unwatch(ActorRef ref) {
        called("unwatch(" + ref.path() + ")");
    }

    @Override
    @SuppressWarnings("unchecked") // the receiver's actor type creates refs of class C
    public <C extends ActorRef> C deliverTo(C receiver) {
        var path = receiver.path();
        var type = GeneratedRef.of(receiver).actorType();
        return (C) type.ref(new RecordingDeliveryTarget(new RecordingTarget(log, path, this::system)));
    }

    @Override
    public void call(ActorRef receiver, Object message, Duration timeout) {
        log.add(new Effect.Delivered(receiver.path(), message));
    }

    @Override
    public Optional<String> deliveryId() {
        return Optional.empty();
    }

    // ---- state

    @Override
    public void erase() {
        called("erase");
    }

    @Override
    public void deleteState() {
        called("deleteState");
    }

    @Override
    public long fencingToken() {
        return 1;
    }

    // ---- time

    @Override
    public Cancellable schedule(Duration delay, Object message) {
        return log.addUntilCancelled(new Effect.Scheduled(delay, message));
    }

    @Override
    public Cancellable tick(Duration interval, Object message) {
        return log.addUntilCancelled(new Effect.Ticks(interval, message));
    }

    @Override
    public void remind(String name, Instant first, Duration interval, Object message) {
        remind(name, Duration.between(system.clock().instant(), first), interval, message);
    }

    @Override
    public void remind(String name, Duration delay, Duration interval, Object message) {
        log.add(new Effect.Reminds(name, delay, interval, message));
    }

    @Override
    public boolean cancelReminder(String name) {
        boolean wasSet = hasReminder(name);
        called("cancelReminder(" + name + ")");
        return wasSet;
    }

    @Override
    public boolean hasReminder(String name) {
        boolean isSet = false;
        for (var each : log.all()) {
            isSet = (each instanceof Effect.Reminds set && set.name().equals(name))
                    || (isSet && !each.equals(new Effect.Called("cancelReminder(" + name + ")")));
        }
        return isSet;
    }

    @Override
    public Optional<Instant> reminderTime() {
        return Optional.empty();
    }

    @Override
    public long skipMissedTicks() {
        called("skipMissedTicks");
        return 0;
    }

    @Override
    public void receiveTimeout(Duration timeout, Object message) {
        called("receiveTimeout(" + timeout + ", " + message + ")");
    }

    @Override
    public void cancelReceiveTimeout() {
        called("cancelReceiveTimeout");
    }

    // ---- the current message

    @Override
    public void stash() {
        called("stash");
    }

    @Override
    public void unstash() {
        called("unstash");
    }

    @Override
    public void unstashAll() {
        called("unstashAll");
    }

    @Override
    public void reply(@Nullable Object reply) {
        log.add(new Effect.Replied(reply));
    }

    @Override
    public void refuse(Throwable cause) {
        log.add(new Effect.Refused(cause));
    }

    @Override
    public <R extends @Nullable Object> ReplyTo<R> replyTo() {
        return new RecordingReplyTo<>(log);
    }

    @Override
    public Outcome replyWhenDone(@Nullable CompletionStage<?> stage) {
        return Outcome.LATER;
    }

    /** Runs the callback immediately if the stage is complete, otherwise when the test completes it. */
    @Override
    public <R, T extends @Nullable Object> void pipeToSelf(
            R self, CompletionStage<T> stage, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        var _ = stage.whenComplete((result, failure) -> {
            if (failure == null) {
                done.accept(self, result);
            } else {
                failed.accept(self, failure);
            }
        });
    }

    // ---- behaviors

    @Override
    public <B extends Behavior> void become(B behavior, Handlers<B> handlers) {
        log.add(new Effect.Became(behavior));
    }

    @Override
    public <B extends Behavior> void replace(B behavior, Handlers<B> handlers) {
        log.add(new Effect.Became(behavior));
    }

    @Override
    public void unbecome() {
        called("unbecome");
    }

    @Override
    public void emit(Object event) {
        log.emit(event);
    }

    @Override
    public Cancellable subscribe(ActorRef emitter, EventPosition after, List<Class<?>> ignored) {
        return log.addUntilCancelled(new Effect.Called("subscribe(" + emitter.path() + ", " + after + ")"));
    }

    @Override
    public EventPosition eventPosition() {
        int number = log.events().size();
        return number == 0 ? EventPosition.START : new EventPosition("%016x-%016x-".formatted(1, 1) + number);
    }
}
