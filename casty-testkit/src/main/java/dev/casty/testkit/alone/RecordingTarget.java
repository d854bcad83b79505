package dev.casty.testkit.alone;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.spi.ActorType;
import dev.casty.spi.OnceKey;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The target of a ref that records sends and asks as effects instead of delivering them.
 *
 * @param isRefusal selects the exceptions of a stub that an ask throws unwrapped
 */
record RecordingTarget(EffectLog log, String path, Supplier<ActorSystem> owner, Predicate<Throwable> isRefusal)
        implements Target {
    /** Creates a target that is not asked. */
    RecordingTarget(EffectLog log, String path, Supplier<ActorSystem> owner) {
        this(log, path, owner, _ -> false);
    }

    static <R extends ActorRef> R ref(ActorType<?, R> type, EffectLog log, String path, Supplier<ActorSystem> owner) {
        return type.ref(new RecordingTarget(log, path, owner, type::isRefusal));
    }

    @Override
    public void tell(Object message) {
        log.add(new Effect.Sent(path, message));
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return log.ask(path, message instanceof OnceKey.Request once ? once.message() : message, isRefusal);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the test's stub determines the reply
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        try {
            return CompletableFuture.completedFuture((T) ask(message, timeout));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public ActorSystem system() {
        return owner.get();
    }
}
