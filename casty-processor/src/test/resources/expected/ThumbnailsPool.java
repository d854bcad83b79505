package ho;

import dev.casty.ActorContext;
import dev.casty.ActorSystem;
import dev.casty.spi.Generated;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The pool of {@link Thumbnails} workers, which hands each message to the next free one.
 */
@Generated("dev.casty.processor")
public final class ThumbnailsPool {
    private final ThumbnailsRef ref;

    ThumbnailsPool(ThumbnailsRef ref) {
        this.ref = ref;
    }

    /**
     * Returns the system's pool. Does not block; workers start when there are messages.
     *
     * @throws IllegalArgumentException if a dependency of the workers is not provided
     */
    public static ThumbnailsPool of(ActorSystem system) {
        return ThumbnailsDispatch.TYPE.pool().of(system);
    }

    /**
     * Returns the pool in the system of an actor.
     */
    public static ThumbnailsPool of(ActorContext<?> ctx) {
        return of(ctx.system());
    }

    public void send(ThumbnailsOp message) {
        this.ref.send(message);
    }

    public void send(ThumbnailsOp.Halve message) {
        this.ref.send(message);
    }

    public int ask(ThumbnailsOp.Halve message) {
        return this.ref.ask(message);
    }

    public int ask(ThumbnailsOp.Halve message, Duration timeout) {
        return this.ref.ask(message, timeout);
    }

    public CompletableFuture<Integer> askAsync(ThumbnailsOp.Halve message) {
        return this.ref.askAsync(message);
    }

    public CompletableFuture<Integer> askAsync(ThumbnailsOp.Halve message, Duration timeout) {
        return this.ref.askAsync(message, timeout);
    }

    /**
     * Calls {@link Thumbnails#halve}, and waits for its reply.
     */
    public int halve(int width) {
        return this.ref.halve(width);
    }

    /**
     * Returns the operations with a timeout other than the system's default.
     */
    public ThumbnailsRef.Timed ask(Duration timeout) {
        return this.ref.ask(timeout);
    }

    /**
     * Returns the operations as asks that return a future instead of blocking.
     */
    public ThumbnailsRef.Async askAsync() {
        return this.ref.askAsync();
    }

    /**
     * Like {@link #askAsync()}, with a timeout other than the system's default.
     */
    public ThumbnailsRef.Async askAsync(Duration timeout) {
        return this.ref.askAsync(timeout);
    }

    public ThumbnailsRef.OneWay send() {
        return this.ref.send();
    }

    @Override
    public String toString() {
        return "Thumbnails(/pool:thumbnails)";
    }
}
