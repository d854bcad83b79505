package dev.casty.runtime.actor.turn;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.Recipient;
import dev.casty.Requirement;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.saga.StepInterceptor;
import dev.casty.spi.ActorType;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.List;

/** Tells from an actor's {@code @Provided} dependencies whether its handlers can reach the outside world. */
public final class Services {
    /** Settings, clocks and Casty's own handles, through which no request can leave unseen. */
    private static final List<Class<?>> HARMLESS = List.of(
            String.class,
            Number.class,
            Boolean.class,
            Character.class,
            TemporalAmount.class,
            TemporalAccessor.class,
            ZoneId.class,
            InstantSource.class,
            ActorRef.class,
            ActorSystem.class,
            Recipient.class,
            StepInterceptor.class);

    private Services() {}

    /** An actor whose class is unknown here may have some. */
    public static boolean areProvidedTo(ActorEndpoint actor) {
        var type = actor.knownType();
        return type == null || areProvidedTo(type);
    }

    public static boolean areProvidedTo(ActorType<?, ?> type) {
        return type.standsFor().requirements().stream()
                .map(Requirement::rawType)
                .anyMatch(each -> HARMLESS.stream().noneMatch(harmless -> harmless.isAssignableFrom(each)));
    }
}
