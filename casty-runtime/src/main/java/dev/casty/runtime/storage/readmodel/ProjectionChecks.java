package dev.casty.runtime.storage.readmodel;

import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.Projector;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rules for a projection's identity and emitters that every {@link LogStore} applies. */
public final class ProjectionChecks {
    private ProjectionChecks() {}

    /** Fails if a projection's stored emitters show that it is suspended. */
    public static void requireEmitters(Projector projection, Collection<String> stored) {
        Suspension.among(stored).ifPresent(each -> {
            throw new IllegalStateException(each.describe(projection.name()));
        });
    }

    /** Returns the failure for an event of a stored emitter that this release lacks. Passing the event would lose it. */
    public static IllegalStateException unknownEmitter(Projector projection, String emitterType) {
        return new IllegalStateException("the projection " + projection.name() + " has been running with the emitter "
                + emitterType + ", but has only " + projection.emitters()
                + " in this release. Run a release that has it,"
                + " rebuild the projection, or remove the emitter from the column emitters of its position");
    }

    /** Fails for an event that this release would ignore, although another release has a handler for it. */
    public static void requireHandler(
            Projector projection, ActorType<?, ?> emitter, String eventType, List<String> recorded) {
        if (!handles(projection, emitter, eventType) && includes(recorded, emitter, eventType)) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " has been running with a handler for " + eventType
                    + ", but ignores that event in this release. Run a release that handles it, rebuild the"
                    + " projection, or skip the event");
        }
    }

    /** Returns whether a projection has a handler for an event class. */
    public static boolean handles(Projector projection, ActorType<?, ?> emitter, String eventType) {
        var own = projection.handledEvents();
        return own.contains(eventType) || includes(own, emitter, eventType);
    }

    private static boolean includes(List<String> eventTypes, ActorType<?, ?> emitter, String eventType) {
        int number = MessageCodecs.numberOfStoredEvent(emitter, eventType);
        return eventTypes.stream().anyMatch(each -> MessageCodecs.numberOfStoredEvent(emitter, each) == number);
    }

    /**
     * Returns whether a projection without a position would apply events to its own earlier output.
     *
     * @param classes the class names of all projections that were ever started, by their names
     * @param current the projections that have not been removed
     * @param hasHistory whether the log has or had any events
     */
    public static boolean mayHaveOutput(
            Projector projection, Map<String, String> classes, List<LogStore.Progress> current, boolean hasHistory) {
        boolean hasRun = classes.containsKey(projection.name())
                || classes.containsValue(projection.projectionClass().getName());
        return hasRun && (hasHistory || otherName(projection, current).isPresent());
    }

    /** Refuses a rebuild while the projection's class may write the same tables under another name. */
    public static void requireOnlyName(Projector projection, List<LogStore.Progress> current) {
        otherName(projection, current).ifPresent(other -> {
            throw new IllegalStateException("the projection " + projection.name()
                    + " was not rebuilt, because its class also has a position under the name " + other
                    + ", so each event would be applied twice. Go back to that name, or remove " + other + " first");
        });
    }

    private static Optional<String> otherName(Projector projection, List<LogStore.Progress> current) {
        return current.stream()
                .filter(each ->
                        each.className().equals(projection.projectionClass().getName()))
                .filter(each -> !each.name().equals(projection.name()) && each.suspension() == null)
                .map(LogStore.Progress::name)
                .findFirst();
    }

    /** Refuses a rebuild that would lose the events of these emitters. */
    public static void requireComplete(Projector projection, Collection<String> purged) {
        if (!purged.isEmpty()) {
            throw new IllegalStateException("the projection " + projection.name()
                    + " was not rebuilt, because the retention has removed events of " + purged
                    + ". Rebuild it from the retained events if an incomplete result is acceptable");
        }
    }

    /** Warns of the events that a projection has missed: purged ones if it is new, and otherwise those of new emitters. */
    public static void warnOfMissed(
            Projector projection,
            @Nullable Collection<String> stored,
            Collection<String> purged,
            Consumer<String> warnings) {
        if (stored == null && !purged.isEmpty()) {
            warnings.accept("The new projection " + projection.name() + " lacks the events of " + purged
                    + " that the retention has removed");
        } else if (stored != null && !stored.containsAll(projection.emitters())) {
            warnings.accept("The projection " + projection.name()
                    + " has new emitters, whose earlier events it has passed. Rebuild it to include them");
        }
    }
}
