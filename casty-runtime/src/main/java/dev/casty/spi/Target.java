package dev.casty.spi;

import dev.casty.ActorSystem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The untyped destination to which a ref sends its messages. Only Casty's own modules implement this interface.
 * Implementations are thread-safe.
 *
 * @since 0.1.0
 */
public interface Target {
    /** Sends a message without waiting for it to be handled. */
    void tell(Object message);

    /** Sends a message and blocks until the reply arrives. A null timeout selects the system's default. */
    @Nullable
    Object ask(Object message, @Nullable Duration timeout);

    /** Like {@link #ask}, but returns a future that completes with the reply or fails with an {@code AskException}. */
    <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout);

    /** Returns the actor's path, such as {@code /cart/validator}. */
    String path();

    /** Returns the system to which this target belongs. */
    ActorSystem system();
}
