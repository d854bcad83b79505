package dev.casty.testkit.alone;

import dev.casty.ActorRef;
import dev.casty.ReplyTo;
import dev.casty.spi.GeneratedContext;
import dev.casty.testkit.Answer;
import dev.casty.testkit.lookup.ActorTypeLookup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Provides an actor context without an actor system, for unit tests that call handlers directly.
 *
 * <pre>{@code
 * var alone = Alone.with(BasketContext.class);
 * new Basket().add(new Basket.Add("teapot"), alone.context());
 * assertThat(alone.effects())
 *         .contains(new Effect.Reminds("expiry", Duration.ofMinutes(30), Duration.ZERO, new Basket.Expire()));
 * }</pre>
 *
 * <p>Calls to the context and to refs are recorded as {@link Effect}s instead of being executed. This class is not
 * thread-safe.
 *
 * @param <C> the actor's generated context class
 * @since 0.1.0
 */
public final class Alone<C extends GeneratedContext<?>> {
    private static final Instant START = Instant.parse("2001-09-09T01:46:40Z");

    private final EffectLog log = new EffectLog();
    private final C context;
    private Instant now = START;

    private Alone(Class<C> type, String name) {
        context = ActorTypeLookup.context(type, new RecordingCell(name, log, () -> now));
    }

    /** Creates an instance for the given generated context class, such as {@code CartContext.class}. */
    public static <C extends GeneratedContext<?>> Alone<C> with(Class<C> context) {
        return with(context, "self");
    }

    /**
     * Creates an instance for an actor with the given name. A keyed actor whose followers share its key needs the name
     * of that key, such as {@code "cart-ada"}.
     */
    public static <C extends GeneratedContext<?>> Alone<C> with(Class<C> context, String name) {
        return new Alone<>(Objects.requireNonNull(context, "context"), Objects.requireNonNull(name, "name"));
    }

    /** Returns the context to pass to handlers and lifecycle hooks. */
    public C context() {
        return context;
    }

    /** Creates a ref with the path {@code "/" + name} that records the messages and asks sent through it. */
    public <R extends ActorRef> R ref(String name, Class<R> ref) {
        return RecordingTarget.ref(ActorTypeLookup.byRef(ref), log, "/" + name, context::system);
    }

    /**
     * Stubs the reply to asks with messages of the given type, for all refs. If several stubs match a message, the most
     * recent one applies. An ask without a matching stub fails with an {@link IllegalStateException}.
     *
     * @return this instance
     */
    public <M> Alone<C> answer(Class<M> type, Answer<? super M> answer) {
        log.answer(type, answer);
        return this;
    }

    /**
     * Returns a {@link ReplyTo} for handlers that take one. It records an {@link Effect.Replied} or an
     * {@link Effect.Refused} when the handler uses it.
     */
    public <R extends @Nullable Object> ReplyTo<R> replyTo() {
        return new RecordingReplyTo<>(log);
    }

    /** Returns the context's clock, which starts at a fixed instant and changes only through {@link #advance}. */
    public InstantSource clock() {
        return () -> now;
    }

    /** Advances the clock. This doesn't fire any timers or reminders. */
    public void advance(Duration time) {
        now = now.plus(time);
    }

    /** Returns the effects recorded so far, in order. Timers that have been canceled are omitted. */
    public List<Effect> effects() {
        return log.all();
    }

    /**
     * Returns the events emitted so far, in order. Each one advances {@code ctx.position()}, and is recorded as an
     * {@link Effect.Delivered} for each of its followers.
     */
    public List<Object> events() {
        return log.events();
    }
}
