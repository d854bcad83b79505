package dev.casty.testkit.stub;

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
public final class StubActor<R extends ActorRef> {
    private final String name;
    private final ActorSpec<R> spec;
    private @Nullable Handler handler;
    private @Nullable R ref;

    @FunctionalInterface
    public interface Handler {
        /**
         * Handles a message.
         *
         * @param asked supplies the asker, for a deferred reply
         * @return the reply, or an {@link dev.casty.spi.Outcome}
         */
        @Nullable
        Object handle(Object message, Supplier<ReplyTo<Object>> asked) throws Throwable;
    }

    public StubActor(String name, ActorType<?, R> type) {
        this.name = name;
        var stubType = new StubActorType<>(type);
        spec = ActorSpec.of(stubType, () -> this, Arguments.NONE);
    }

    public void setHandler(Handler newHandler) {
        handler = newHandler;
    }

    Handler handler() {
        return Objects.requireNonNull(handler, "handler");
    }

    public void spawnIn(ActorSystem system) {
        ref = system.actor(name, spec);
    }

    /** Returns the ref in the current system. */
    public R ref() {
        return Objects.requireNonNull(ref, "ref");
    }

    public String path() {
        return "/" + name;
    }
}
