package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.ReplyTo;
import dev.casty.spi.ActorType;
import dev.casty.spi.Arguments;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The actor behind a fake or a probe. Other actors can look it up, message it and watch it like an instance of the
 * class that it replaces. It represents the outside world, so it survives a crash and is respawned in the next system.
 *
 * @param <R> the ref class of the replaced actor
 */
final class StandIn<R extends ActorRef> {
    private final String name;
    private final ActorSpec<R> spec;
    private @Nullable Part part;
    private @Nullable R ref;

    @FunctionalInterface
    interface Part {
        /**
         * Handles a message.
         *
         * @param asked supplies the asker, for a deferred reply
         * @return the reply, or an {@link dev.casty.spi.Outcome}
         */
        @Nullable
        Object handle(Object message, Supplier<ReplyTo<Object>> asked) throws Throwable;
    }

    StandIn(String name, ActorType<?, R> type) {
        this.name = name;
        var own = new StandInType<>(type);
        spec = ActorSpec.of(own, () -> this, Arguments.NONE);
    }

    void plays(Part its) {
        part = its;
    }

    Part part() {
        return Objects.requireNonNull(part, "part");
    }

    void enter(ActorSystem system) {
        ref = system.actor(name, spec);
    }

    /** Returns the ref in the current system. */
    R ref() {
        return Objects.requireNonNull(ref, "ref");
    }

    String path() {
        return "/" + name;
    }
}
