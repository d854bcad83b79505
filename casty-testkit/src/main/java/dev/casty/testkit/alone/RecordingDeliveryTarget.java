package dev.casty.testkit.alone;

import dev.casty.ActorSystem;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The target of a ref from {@code deliverTo}, which records each message as an {@link Effect.Delivered}. */
record RecordingDeliveryTarget(RecordingTarget to) implements Target {
    @Override
    public void tell(Object message) {
        to.log().add(new Effect.Delivered(to.path(), message));
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        throw noReply(message);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        throw noReply(message);
    }

    private static UnsupportedOperationException noReply(Object message) {
        return new UnsupportedOperationException("a ref from deliverTo(...) supports only send"
                + Descriptions.howToSend(message).map(advice -> ". " + advice).orElse(""));
    }

    @Override
    public String path() {
        return to.path();
    }

    @Override
    public ActorSystem system() {
        return to.system();
    }
}
