package dev.casty.runtime.durable.effects.limit;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.LimitOverride;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.Permits;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.limit.grant.LimiterType;
import dev.casty.spi.ActorType;
import dev.casty.spi.LimitSettings;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The limits that this node's handlers have used. Thread-safe. */
public final class Limits implements Permits {
    private static final Measure WAITING = Measure.level(
            "casty.limit.waiting",
            "messages",
            "Deliveries, calls and saga steps that wait for a permit on this node, in memory or parked.");
    private static final Measure RUNNING =
            Measure.level("casty.limit.running", "messages", "Attempts on this node that hold a permit.");

    /** The heap that the waiting senders of all limits share. */
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final Platform platform;
    private final EventBus events;
    private final boolean isOnlyProcess;
    private final Supplier<ActorSystem> system;
    private final LimitOverrides overrides = new LimitOverrides();
    private final Set<String> bypassed = ConcurrentHashMap.newKeySet();
    private final Map<String, PermitQueue> queues = new ConcurrentSkipListMap<>();

    public Limits(Platform platform, EventBus events, Supplier<ActorSystem> system, boolean isOnlyProcess) {
        this.isOnlyProcess = isOnlyProcess;
        this.platform = platform;
        this.events = events;
        this.system = system;
    }

    /** Replaces a limit's numbers from now on, and warns if that has no effect on the application's actor types. */
    public void override(LimitOverride override, Collection<ActorType<?, ?>> types) {
        overrides.put(override);
        LimitOverrides.flawOf(override, types).ifPresent(flaw -> events.warn(Limits.class, flaw));
    }

    @Override
    public void run(LimitSettings limit, DeliveredMessage delivered, Runnable handler) {
        var queue = queueOf(limit);
        if (queue.begin(delivered)) {
            try {
                handler.run();
            } finally {
                queue.handlerReturned(delivered);
            }
        }
    }

    @Override
    public void warnIfBypassed(ActorType<?, ?> type, ActorEndpoint receiver, Object element) {
        boolean isDirect = element instanceof Ask ask
                ? ask.delivery() == null
                : element instanceof ObservedMessage || !(element instanceof Envelope);
        var message = element instanceof Envelope envelope ? envelope.message() : element;
        var limit = isDirect ? type.limit(message) : null;
        if (limit != null && bypassed.add(limit.name())) {
            events.warn(
                    Limits.class,
                    receiver.path() + " handles " + Descriptions.name(message) + " without a permit of the limit "
                            + limit.name()
                            + ", because only deliveries, calls and saga steps wait for one. Use ctx.deliverTo or"
                            + " ctx.call. This is logged once");
        }
    }

    @Override
    public void withdraw(LimitSettings limit, DeliveredMessage delivered) {
        if (!delivered.isClosing()) {
            queueOf(limit).withdraw(delivered);
        }
    }

    private PermitQueue queueOf(LimitSettings declared) {
        return queues.computeIfAbsent(
                declared.name(),
                name -> new PermitQueue(
                        () -> overrides.applyTo(declared),
                        platform,
                        events,
                        isOnlyProcess,
                        this::heapBytesPerQueue,
                        () -> LimiterType.INSTANCE.of(system.get(), name)));
    }

    /** A simulation must not depend on the heap, so its queues have the minimum size. */
    private long heapBytesPerQueue() {
        return platform.isProduction() ? HEAP_BYTES / Math.max(1, queues.size()) : 0;
    }

    /** Returns a warning for each limit that makes no progress. */
    public List<Health.Reason> health() {
        return queues.values().stream().flatMap(each -> each.health().stream()).toList();
    }

    public List<Figure> figures() {
        return queues.entrySet().stream()
                .flatMap(each -> Stream.of(
                        WAITING.of("limit", each.getKey(), each.getValue().waiting()),
                        RUNNING.of("limit", each.getKey(), each.getValue().running())))
                .toList();
    }

    public void close() {
        queues.values().forEach(PermitQueue::close);
    }
}
