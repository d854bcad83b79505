package dev.casty.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets an actor subscribe to the events of actors with {@link dev.casty.annotation.Emits}. Its context gets a method
 * {@code subscribe(emitter, after)} for each listed class.
 *
 * <pre>{@code
 * @Actor @Subscribes(Prices.class)
 * final class Chart {
 *     @OnStart void start(ChartContext ctx) { ctx.subscribe(PricesRef.of(ctx, "EUR"), position); }
 *     @On void price(Emitted<Price> event) { position = event.position(); ... }
 *     @On void ended(SubscriptionEnded end) { ... }
 * }
 * }</pre>
 *
 * <p>The subscriber gets every event after the position, once and in order, or else {@link SubscriptionEnded}. A
 * subscription lives as long as a timer would: it ends when it is canceled, and when the actor restarts, stops or
 * moves. A durable actor that stores the position, and subscribes from it in {@code @OnStart}, therefore applies each
 * event exactly once.
 *
 * <p>For each event class, the actor must have a handler for that class or for {@code Emitted<E>}, or list it in
 * {@link dev.casty.annotation.Ignores}. An event whose handler fails is offered again after a backoff, so the handler's
 * asks may only read. A refusal skips the event, and a stashed event holds back those after it.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Subscribes {
    /** The actor classes whose events this actor may subscribe to. */
    Class<?>[] value();
}
