package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.TypeShape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code @Emits} annotation of an actor class, if it has one. */
public sealed interface EventModel {
    /** Returns the event classes, with sealed types expanded. */
    default List<Event> events() {
        return List.of();
    }

    default List<Follower> followers() {
        return List.of();
    }

    record Silent() implements EventModel {}

    /** An {@code @EventLog} on an actor without {@code @Emits}, which is an error. */
    record LogWithoutEvents(Origin origin) implements EventModel {}

    /**
     * The values of the annotation.
     *
     * @param type the declared type of all events
     * @param visibility the effective visibility of that type
     * @param events empty if the type is not a class without type parameters
     * @param log the retention of its {@code @EventLog}, if it has one
     */
    record Emits(
            Value<TypeName> type,
            Visibility visibility,
            List<Event> events,
            Value<Integer> keep,
            @Nullable Value<DurationText> log,
            List<Follower> followers)
            implements EventModel {
        /** Returns a copy from which no code for followers is generated. */
        public Emits withoutFollowers() {
            return new Emits(type, visibility, events, keep, log, List.of());
        }

        public boolean isLogged() {
            return log != null;
        }
    }

    /** An event class, and the name under which journals store it. */
    record Event(ClassName name, String stableName, List<String> aliases) implements StoredType {}

    /**
     * One value of {@code to}.
     *
     * @param stableName the name that identifies the class in journals
     * @param problem why the class can't be a follower, or an empty string
     * @param routes the events that are delivered to it
     * @param unhandled the events that it neither handles nor ignores
     */
    record Follower(
            TypeName name,
            String stableName,
            TypeName ref,
            Origin origin,
            String problem,
            List<Route> routes,
            List<ClassName> unhandled) {}

    /**
     * How one event class reaches a follower.
     *
     * @param message the type of the delivered message: the event's class, or {@code Emitted} with a type argument
     * @param key the source of each parameter of the follower's key
     * @param unused the components that look as if they supplied the key, unless the warning is suppressed
     */
    record Route(ClassName event, TypeName message, List<KeySource> key, List<UnusedComponent> unused) {}

    /** A component that has or had the name of a parameter of a follower's key, but doesn't supply it. */
    record UnusedComponent(TypeShape.Component component, Parameter part, KeySource source) {}

    /** Where a parameter of a follower's key comes from. */
    sealed interface KeySource {
        /** A component of the event, which {@code accessor} reads. */
        record Component(String name, String stableName, String accessor, TypeName type) implements KeySource {}

        /** The parameter with this index in the emitter's key. */
        record EmitterKey(int index) implements KeySource {}

        /** Neither the event nor the emitter's key has the parameter. */
        record Missing(String name, TypeName type) implements KeySource {}
    }
}
