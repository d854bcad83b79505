package dev.casty.runtime.system;

import dev.casty.ActorSpec;
import dev.casty.AskException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.ask.ArrivedAsk;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.cell.Asking;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.Reactivation;
import dev.casty.runtime.cell.SpawnRules;
import dev.casty.runtime.dispatch.Burst;
import dev.casty.runtime.host.DeliveryNumber;
import dev.casty.runtime.host.DistantAsker;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.Host;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.LateFailure;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.runtime.host.PermanentFailure;
import dev.casty.runtime.host.Seams;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.host.Waker;
import dev.casty.runtime.telemetry.Listeners;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link HostedSystem}: a local system with the extra operations that a cluster node needs. */
public final class HostedLocalSystem extends LocalSystem implements HostedSystem {
    private final CellEnvironment environment;

    private HostedLocalSystem(SystemConfig config, Seams seams, Host host) {
        super(config, seams, open(config), host);
        environment = cellEnvironment();
    }

    /** Starts the system. The host starts its reminders separately. */
    public static HostedSystem start(SystemConfig config, Seams seams, Host host) {
        return new HostedLocalSystem(config, seams, host);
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
    public boolean isWakeUpPostponed(String path) {
        return environment.effects().wakeControl().isPostponed(path);
    }

    @Override
    public PathTarget byPath(String path, ActorType<?, ?> type) {
        return new PathTarget(environment, path, type);
    }

    @Override
    public ReplyTo<Object> nobody() {
        return new FormerAsker(environment.eventBus());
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
    public Waker waker(OpenJournal woken, Consumer<String> wake) {
        return environment.newWaker(woken, wake);
    }

    // ---- sending for the host's targets

    @Override
    public void tell(Participant to, Object message) {
        Asking.tell(environment, to, message);
    }

    @Override
    public @Nullable Object ask(Participant asked, Object message, @Nullable Duration timeout) {
        return Asking.ask(environment, asked, message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Participant asked, Object message, @Nullable Duration timeout) {
        return Asking.askAsync(environment, asked, message, timeout);
    }

    @Override
    public void whenSafe(Effect effect) {
        Asking.whenSafe(effect);
    }

    // ---- incoming messages

    @Override
    public PendingAsk arrivedAsk(Object message, Participant asked, DistantAsker asker) {
        return new ArrivedAsk(message, asked, environment, asker);
    }

    @Override
    public PendingAsk arrivedDelivery(Object message, Participant asked, DistantAsker sender, DeliveryNumber number) {
        return new DeliveredMessage(
                message,
                asked,
                number,
                environment.eventBus(),
                // Switch threads, because this may be a journal's thread.
                (delivered, reply, failure) -> sender.execute(() -> {
                    if (failure instanceof AskException why) {
                        sender.undelivered(classified(delivered, () -> why));
                    } else {
                        sender.answered(delivered, reply);
                    }
                }));
    }

    private static Failure classified(DeliveredMessage delivered, Failure why) {
        return delivered.isPermanent()
                ? new PermanentFailure(why)
                : delivered.hasFailedLate() ? new LateFailure(why) : why;
    }

    @Override
    public void deliverTogether(Runnable deliveries) {
        new Burst().run(deliveries);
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
    public void park(long nanos) {
        environment.dispatcher().park(nanos);
    }

    @Override
    public void unpark(Thread thread) {
        environment.dispatcher().unpark(thread);
    }

    @Override
    public Listeners listeners() {
        return environment.listeners();
    }

    @Override
    public void publish(SystemEvent event) {
        environment.eventBus().publish(event);
    }
}
