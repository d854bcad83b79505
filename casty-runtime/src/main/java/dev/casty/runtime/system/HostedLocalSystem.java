package dev.casty.runtime.system;

import dev.casty.ActorSpec;
import dev.casty.AskException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.ReceivedAsk;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.OtherRelease;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.RemoteCaller;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.dispatch.WakeUpBatch;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.durable.spec.StoredSpec;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link HostedSystem}: a local system with the extra operations that a cluster node needs. */
public final class HostedLocalSystem extends LocalSystem implements HostedSystem {
    /** Starts the system. The host starts its reminders separately. */
    public HostedLocalSystem(SystemConfig config, Platform platform, SystemHost host) {
        super(config, platform, open(config), host);
    }

    // ---- actors

    @Override
    public Cell spawn(String path, ActorSpec<?> spec) {
        return environment.spawner().spawn(path, spec);
    }

    @Override
    public Cell reactivate(String path, ActorSpec<?> spec) {
        return environment.spawner().reactivate(path, Reactivation.of(spec, Reactivation.WithoutState.START));
    }

    @Override
    public Cell activateOnDemand(String path, ActorSpec<?> spec) {
        // Only a hook can create a state without a message.
        return spec.type().hasStartHook() || spec.type().hasStopHook()
                ? environment
                        .spawner()
                        .reactivate(path, Reactivation.of(spec, Reactivation.WithoutState.POSTPONE_START))
                : reactivate(path, spec);
    }

    @Override
    public Cell addPlaceholder(String path, ActorType<?, ?> type) {
        return environment.spawner().reactivate(path, Reactivation.placeholder(type));
    }

    @Override
    public ActorSpec<?> readSpec(String path, byte[] storedSpec) {
        return StoredSpec.read(storedSpec, environment.types(), environment.surroundings(path));
    }

    @Override
    public boolean isWakeUpPostponed(String path) {
        return environment.effects().wakeControl().isPostponed(path);
    }

    @Override
    public void wakeUpRefused(String path, String reason) {
        environment.effects().wakeUpRefused(path, reason);
    }

    @Override
    public void setOtherReleases(Supplier<List<OtherRelease>> source) {
        environment.effects().setOtherReleases(source);
    }

    @Override
    public PathTarget byPath(String path, ActorType<?, ?> type) {
        return new PathTarget(environment, path, type);
    }

    @Override
    public ReplyTo<Object> deadLetterReplyTo() {
        return new DeadLetterReplyTo(environment.eventBus());
    }

    @Override
    public void checkName(String name) {
        SpawnRules.checkName(name);
    }

    @Override
    public void checkSpec(String path, ActorSpec<?> spec) {
        SpawnRules.checkSpec(spec, true, path, environment);
    }

    @Override
    public WakeUpPoller newWakeUpPoller(OpenJournal polled, Consumer<String> wake) {
        return environment.newWakeUpPoller(polled, wake);
    }

    @Override
    public void startReadModels() {
        environment.startReadModels();
    }

    @Override
    public void checkSchedules() {
        environment.schedules().check();
    }

    // ---- sending for the host's targets

    @Override
    public void tell(ActorEndpoint to, Object message) {
        Sending.tell(environment, to, message);
    }

    @Override
    public @Nullable Object ask(ActorEndpoint asked, Object message, @Nullable Duration timeout) {
        return Sending.ask(environment, asked, message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(
            ActorEndpoint asked, Object message, @Nullable Duration timeout) {
        return Sending.askAsync(environment, asked, message, timeout);
    }

    @Override
    public void whenDurable(DeferredEffect effect) {
        Sending.afterCommit(effect);
    }

    // ---- incoming messages

    @Override
    public PendingAsk receivedAsk(Object message, ActorEndpoint asked, RemoteCaller asker) {
        return new ReceivedAsk(message, asked, environment, asker);
    }

    @Override
    public PendingAsk receivedRequest(
            Object message,
            ActorEndpoint asked,
            RemoteCaller asker,
            RequestTag tag,
            @Nullable DeliveryPosition number) {
        return number == null
                ? RequestAttempt.received(message, asked, tag, environment.eventBus(), asker)
                : receivedDelivery(message, asked, asker, number).withTag(tag);
    }

    @Override
    public DeliveredMessage receivedDelivery(
            Object message, ActorEndpoint asked, RemoteCaller sender, DeliveryPosition number) {
        return new DeliveredMessage(
                message,
                asked,
                number,
                environment.eventBus(),
                // Switch threads, because this may be a journal's thread.
                (delivered, outcome) -> sender.execute(() -> {
                    if (outcome instanceof AttemptOutcome.Handled(var reply)) {
                        sender.sendReply(delivered, reply);
                    } else if (outcome.cause() instanceof AskException why) {
                        sender.sendDeliveryFailure(classify(delivered, outcome, () -> why));
                    }
                }));
    }

    private static AskFailure classify(DeliveredMessage delivered, AttemptOutcome outcome, AskFailure why) {
        boolean isPermanent = outcome instanceof AttemptOutcome.Failed failed && failed.isPermanent();
        return isPermanent || delivered.failureReason() instanceof ClassifiedFailure
                ? new ClassifiedFailure(why, isPermanent)
                : why;
    }

    @Override
    public @Nullable Duration timeoutIfSheddable(PendingAsk pending, ActorType<?, ?> receiver) {
        return pending instanceof Ask ask && LoadShedder.mayShedBeforeLoad(ask, receiver)
                ? LoadShedder.timeoutOf(ask)
                : null;
    }

    @Override
    public boolean shedsBeforeLoad(PendingAsk ask, long loadNanos) {
        return environment.shedder().shedsBeforeLoad((Ask) ask, loadNanos, environment.scheduler());
    }

    @Override
    public void deliverBatch(Runnable deliveries) {
        new WakeUpBatch().run(deliveries);
    }

    // ---- time, threads and events

    @Override
    public long nanoTime() {
        return environment.clock().nanoTime();
    }

    @Override
    public long wallMillis() {
        return environment.clock().wallMillis();
    }

    @Override
    public List<MessageWait> messageWaits() {
        var waits = new ArrayList<MessageWait>();
        for (var task : environment.dispatcher().running()) {
            if (task instanceof Cell cell && cell.currentWait() instanceof MessageWait wait) {
                waits.add(wait);
            }
        }
        return waits;
    }

    @Override
    public void park(long nanos) {
        environment.dispatcher().park(nanos);
    }

    @Override
    public void unpark(Thread thread) {
        environment.dispatcher().unpark(thread);
    }

    @Override
    public SystemListeners listeners() {
        return environment.listeners();
    }

    @Override
    public void publishAs(String path, SystemEvent.DeadLetter event) {
        environment.eventBus().publishAs(path, event);
    }

    @Override
    public void publish(SystemEvent event) {
        environment.eventBus().publish(event);
    }

    @Override
    public ActorEndpoint eventWatches() {
        return environment.streams().watches();
    }

    @Override
    public CompletableFuture<byte[]> answerAdmin(byte[] request) {
        return environment.operations().answer(request);
    }

    @Override
    public void setBackupPeers(BackupPeers peers) {
        environment.operations().backups().setPeers(peers);
    }

    @Override
    public CompletableFuture<byte[]> answerBackup(byte[] request) {
        return environment.operations().backups().answer(request);
    }

    @Override
    public CompletableFuture<byte[]> answerTransaction(byte[] request) {
        return environment.holds().answer(request);
    }

    @Override
    public void warn(Class<?> source, String text) {
        environment.eventBus().warn(source, text);
    }

    @Override
    public Object marked(Object content, ActorEndpoint receiver, OriginMark mark) {
        return ObservedMessage.marked(content, receiver, mark, environment.clock());
    }

    @Override
    public Object converted(Object content, ActorEndpoint receiver) {
        return ObservedMessage.converted(content, receiver, environment.clock());
    }

    @Override
    public boolean isStopping() {
        return environment.shutdown().isStopping();
    }
}
