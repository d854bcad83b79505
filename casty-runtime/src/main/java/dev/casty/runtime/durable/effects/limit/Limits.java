package dev.casty.runtime.durable.effects.limit;

import dev.casty.ActorSystem;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.limit.grant.LimiterType;
import dev.casty.spi.LimitSettings;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The limits that this node's handlers have used. Thread-safe. */
public final class Limits {
    private static final Measure WAITING = Measure.level(
            "casty.limit.waiting", "messages", "Deliveries, calls and saga steps on this node that wait for a permit.");
    private static final Measure RUNNING =
            Measure.level("casty.limit.running", "messages", "Attempts on this node that hold a permit.");

    private final Platform platform;
    private final boolean isOnlyProcess;
    private final Supplier<ActorSystem> system;
    private final Map<String, PermitQueue> queues = new ConcurrentSkipListMap<>();

    public Limits(Platform platform, Supplier<ActorSystem> system, boolean isOnlyProcess) {
        this.isOnlyProcess = isOnlyProcess;
        this.platform = platform;
        this.system = system;
    }

    /** Runs a delivery's handler if it has a permit, and otherwise puts the delivery back into the mailbox once it has one. */
    public void run(LimitSettings limit, DeliveredMessage delivered, Runnable handler) {
        var queue = queues.computeIfAbsent(
                limit.name(),
                name -> new PermitQueue(
                        limit, platform, isOnlyProcess, () -> LimiterType.INSTANCE.of(system.get(), name)));
        if (!delivered.mayReachHandler()) {
            queue.withdraw(delivered.delivery().id());
            handler.run();
        } else if (queue.begin(delivered)) {
            try {
                handler.run();
            } finally {
                queue.handlerReturned(delivered);
            }
        }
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
