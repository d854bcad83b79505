package dev.casty.micrometer;

import dev.casty.SystemEvent;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.JournalWrite;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records Micrometer timers and counters for messages and system events. Meters are registered on first use. */
final class EventMeters implements MessageListener {
    /** Coarse buckets, because Micrometer's default histogram would add about seventy series per message class. */
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(10),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        Duration.ofSeconds(10)
    };

    private static final String NONE = "none";

    private final MeterRegistry registry;
    private final Tags tags;
    /** Avoids a registry lookup for every message. */
    private final Map<TimerKey, MessageTimers> timers = new ConcurrentHashMap<>();

    private final Timer journal;

    EventMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
        journal = timer("casty.journal.write", "Time to make a batch of journal entries durable.", tags);
    }

    private record TimerKey(Class<?> actor, String message) {}

    private record MessageTimers(Timer waiting, Timer handling) {}

    @Override
    public boolean sampled() {
        return true;
    }

    private Timer timer(String name, String description, Tags all) {
        return Timer.builder(name)
                .description(description)
                .tags(all)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    private void count(String name, String unit, String description, Tags all) {
        Counter.builder(name)
                .baseUnit(unit)
                .description(description)
                .tags(all)
                .register(registry)
                .increment();
    }

    private MessageTimers createTimers(TimerKey key) {
        var allTags = tags.and("actor", nameOf(key.actor()), "message", key.message());
        return new MessageTimers(
                timer(
                        "casty.message.waiting",
                        "Time that a message waits in the mailbox before its handler starts.",
                        allTags),
                timer("casty.message.handling", "Time spent in handlers.", allTags));
    }

    private static String nameOf(@Nullable Class<?> type) {
        if (type == null) {
            return NONE;
        }
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }

    private static String nameOfType(@Nullable Object value) {
        return value == null ? NONE : nameOf(value.getClass());
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        var messageTimers = timers.computeIfAbsent(
                new TimerKey(message.receiver().actorClass(), message.name()), this::createTimers);
        messageTimers.waiting().record(message.waitingNanos(), TimeUnit.NANOSECONDS);
        messageTimers.handling().record(message.handlingNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        var actorTags = tags.and("actor", nameOf(actor));
        switch (event) {
            case SystemEvent.ActorFailed failed ->
                count(
                        "casty.actor.failures",
                        "failures",
                        "Failures of handlers, hooks and constructors.",
                        actorTags.and(
                                "message", nameOfType(failed.message()), "exception", nameOfType(failed.cause())));
            case SystemEvent.ActorRestarted restarted ->
                count("casty.actor.restarts", "restarts", "Restarts of actors after a failure.", actorTags);
            case SystemEvent.ActorGaveUp gaveUp ->
                count("casty.actor.giveups", "actors", "Actors that supervision has stopped permanently.", actorTags);
            case SystemEvent.DeadLetter letter ->
                count(
                        "casty.dead.letters",
                        "messages",
                        "Messages that could not be handled.",
                        actorTags.and("message", nameOfType(letter.message())));
            case SystemEvent.Unhandled unhandled ->
                count(
                        "casty.unhandled",
                        "messages",
                        "Messages for which the actor's behavior had no handler.",
                        actorTags.and("message", nameOfType(unhandled.message())));
            default -> {}
        }
    }

    @Override
    public void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {
        count(
                "casty.handler.long",
                "seconds",
                "Seconds spent in handlers that run for longer than one second.",
                tags.and("actor", nameOf(actor.actorClass()), "message", nameOfType(message)));
    }

    @Override
    public void askTimedOut(ActorInfo asked, Object message) {
        count(
                "casty.ask.timeouts",
                "asks",
                "Asks that timed out.",
                tags.and("actor", nameOf(asked.actorClass()), "message", nameOfType(message)));
    }

    @Override
    public void journalWritten(JournalWrite write) {
        journal.record(write.time());
    }

    @Override
    public void linkDown(String node) {
        count("casty.cluster.links.lost", "nodes", "Nodes that have left or were declared dead.", tags);
    }
}
