package dev.casty.micrometer;

import dev.casty.SystemEvent;
import dev.casty.spi.Operation;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.ClassTags;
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

/**
 * Records Micrometer timers and counters for messages and system events. A counter is registered as soon as its tags are
 * known, because a series that begins at 1 shows no increase.
 */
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
    private final ClassTags actorNames = new ClassTags();
    /** Avoids a registry lookup for every message. */
    private final Map<Class<?>, ActorMeters> actors = new ConcurrentHashMap<>();

    private final Timer journal;

    EventMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
        journal = timer("casty.journal.write", "Time to make a batch of journal entries durable.", tags);
        EventCounter.LOST_LINKS.register(registry, tags);
    }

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

    private ActorMeters metersOf(Class<?> actor) {
        var known = actors.get(actor);
        return known == null ? register(actor) : known;
    }

    private synchronized ActorMeters register(Class<?> actor) {
        if (actorNames.add(actor)) {
            actors.replaceAll((type, renamed) -> new ActorMeters(type));
        }
        return actors.computeIfAbsent(actor, ActorMeters::new);
    }

    @Override
    public void actorStarted(ActorInfo actor) {
        metersOf(actor.actorClass()).starts.increment();
    }

    @Override
    public void actorStopped(ActorInfo actor, boolean passivated) {
        if (passivated) {
            metersOf(actor.actorClass()).passivations.increment();
        }
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        var timers = metersOf(message.receiver().actorClass()).timersOf(message);
        timers.waiting().record(message.waitingNanos(), TimeUnit.NANOSECONDS);
        timers.handling().record(message.handlingNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        switch (event) {
            case SystemEvent.ActorFailed e -> {
                count(EventCounter.FAILURES, tagsOf(actor, e.message()).and("exception", nameOf(actor, e.cause())));
                count(EventCounter.ALL_FAILURES, tagsOf(actor));
            }
            case SystemEvent.ActorRestarted _ -> count(EventCounter.RESTARTS, tagsOf(actor));
            case SystemEvent.ActorGaveUp _ -> count(EventCounter.GIVE_UPS, tagsOf(actor));
            case SystemEvent.DeadLetter e -> count(EventCounter.DEAD_LETTERS, tagsOf(actor, e.message()));
            case SystemEvent.Unhandled e -> count(EventCounter.UNHANDLED, tagsOf(actor, e.message()));
            default -> {}
        }
    }

    @Override
    public void handlerRunsLong(ActorInfo actor, @Nullable Object message, Duration time) {
        count(EventCounter.LONG_HANDLERS, tagsOf(actor.actorClass(), message));
    }

    @Override
    public void askTimedOut(ActorInfo asked, Object message) {
        count(EventCounter.TIMEOUTS, tagsOf(asked.actorClass(), message));
    }

    @Override
    public void journalWritten(JournalWrite write) {
        journal.record(write.time());
    }

    @Override
    public void linkDown(String node) {
        count(EventCounter.LOST_LINKS, tags);
    }

    private void count(EventCounter counter, Tags all) {
        counter.register(registry, all).increment();
    }

    private Tags tagsOf(@Nullable Class<?> actor) {
        return actor == null ? tags.and("actor", NONE) : metersOf(actor).actorTags;
    }

    private Tags tagsOf(@Nullable Class<?> actor, @Nullable Object message) {
        return tagsOf(actor).and("message", nameOf(actor, message));
    }

    private String nameOf(@Nullable Class<?> actor, @Nullable Object value) {
        if (value == null) {
            return NONE;
        }
        return actor == null
                ? tagOf(value, actorNames.within(Object.class))
                : metersOf(actor).nameOf(value);
    }

    private static String tagOf(Object value, ClassTags names) {
        return value instanceof Operation<?> operation
                ? names.of(value.getClass(), operation.name(false))
                : names.of(value.getClass());
    }

    /** The meters of one actor class. */
    private final class ActorMeters {
        private final Tags actorTags;
        private final ClassTags names;
        private final Counter starts;
        private final Counter passivations;
        /** By the message's class, or by name for a continuation, whose message is the result of a stage. */
        private final Map<Object, MessageTimers> timers = new ConcurrentHashMap<>();

        ActorMeters(Class<?> actor) {
            actorTags = tags.and("actor", actorNames.of(actor));
            names = actorNames.within(actor);
            starts = EventCounter.STARTS.register(registry, actorTags);
            passivations = EventCounter.PASSIVATIONS.register(registry, actorTags);
            EventCounter.ALL_FAILURES.register(registry, actorTags);
            EventCounter.RESTARTS.register(registry, actorTags);
            EventCounter.GIVE_UPS.register(registry, actorTags);
        }

        synchronized String nameOf(Object value) {
            if (names.add(value.getClass())) {
                timers.clear();
            }
            return tagOf(value, names);
        }

        MessageTimers timersOf(MessageInfo message) {
            Object key = message.kind() == MessageInfo.Kind.CONTINUATION
                    ? message.name()
                    : message.message().getClass();
            var known = timers.get(key);
            return known == null ? registerMessage(key, message.message()) : known;
        }

        private synchronized MessageTimers registerMessage(Object key, Object message) {
            var all = actorTags.and("message", key instanceof Class<?> ? nameOf(message) : key.toString());
            EventCounter.DEAD_LETTERS.register(registry, all);
            EventCounter.UNHANDLED.register(registry, all);
            EventCounter.LONG_HANDLERS.register(registry, all);
            EventCounter.TIMEOUTS.register(registry, all);
            var created = new MessageTimers(
                    timer(
                            "casty.message.waiting",
                            "Time that a message waits in the mailbox before its handler starts.",
                            all),
                    timer("casty.message.handling", "Time spent in handlers.", all));
            timers.put(key, created);
            return created;
        }
    }
}
