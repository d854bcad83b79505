package dev.casty;

import dev.casty.codec.CodecException;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import dev.casty.spi.Arguments;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A description of an actor to spawn: its class, the arguments of its constructor, and its settings. The generated
 * {@code CartRef.spec(…)} makes one for {@code actor(…)} of a system or a context. Every restart uses the same
 * arguments again.
 *
 * <p>A spec is immutable; each setting returns a changed copy.
 *
 * @param <R> the generated ref class of the actor
 */
public final class ActorSpec<R extends ActorRef> {
    /** The number of messages that an actor may stash, unless its spec says otherwise. */
    public static final int DEFAULT_STASH_CAPACITY = 10_000;

    private final ActorPlan plan;
    private final ActorFactory<?> factory;
    private final Arguments arguments;
    private final @Nullable Scope scope;
    private final @Nullable Duration idle;

    private ActorSpec(
            ActorPlan plan,
            ActorFactory<?> factory,
            Arguments arguments,
            @Nullable Scope scope,
            @Nullable Duration idle) {
        this.plan = plan;
        this.factory = factory;
        this.arguments = arguments;
        this.scope = scope;
        this.idle = idle;
    }

    private ActorSpec<R> with(ActorPlan changed) {
        return new ActorSpec<>(changed, factory, arguments, scope, idle);
    }

    /** Makes a spec for an actor of this type. For generated code; use {@code CartRef.spec(…)} instead. */
    public static <A, R extends ActorRef> ActorSpec<R> of(
            ActorType<A, R> type, ActorFactory<A> factory, Arguments arguments) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(factory, "factory");
        Objects.requireNonNull(arguments, "arguments");
        return new ActorSpec<>(type.plan(), factory, arguments, null, null);
    }

    /**
     * Makes a spec for an actor that lives where it is spawned. For generated code; use {@code CartRef.spec(…)}
     * instead.
     */
    public static <A, R extends ActorRef> ActorSpec<R> of(ActorType<A, R> type, ActorFactory<A> factory) {
        return of(type, factory, out -> {
            throw new CodecException("the arguments of " + type.name() + " can't be written");
        });
    }

    /** Sets the supervision, in place of everything in the class's {@code @Supervised}. */
    public ActorSpec<R> supervision(Supervision changed) {
        Objects.requireNonNull(changed, "supervision");
        return with(plan.supervision(changed));
    }

    /** Sets the mailbox; by default it is unbounded. */
    public ActorSpec<R> mailbox(Mailbox changed) {
        Objects.requireNonNull(changed, "mailbox");
        return with(plan.mailbox(changed));
    }

    /**
     * Sets the number of messages that the actor may stash, at least 1; {@value #DEFAULT_STASH_CAPACITY} by default.
     */
    public ActorSpec<R> stashCapacity(int changed) {
        if (changed < 1) {
            throw new IllegalArgumentException("a stash holds at least 1 message, not " + changed);
        }
        return with(plan.stashCapacity(changed));
    }

    /**
     * Spawns a {@code @Durable} actor without a journal, if {@code changed} is {@code false}. Its state is then lost
     * when it stops. {@code true} is the default of such a class.
     *
     * @throws IllegalArgumentException if {@code true} and the class is not {@code @Durable}
     */
    public ActorSpec<R> durable(boolean changed) {
        if (changed && !plan.type().durable()) {
            throw new IllegalArgumentException(
                    plan.type().name() + " is not @Durable: annotate the class, so that the compiler checks its state");
        }
        return with(plan.durable(changed));
    }

    /**
     * Sets the scope: where in a cluster the actor lives. Without one it lives in the system that spawns it. If that
     * system is not part of a cluster, its {@code actor} method throws {@link IllegalStateException}.
     */
    public ActorSpec<R> scope(Scope changed) {
        return new ActorSpec<>(plan, factory, arguments, Objects.requireNonNull(changed, "scope"), idle);
    }

    /**
     * Lets the actor leave memory when no message has come for this time. Its state stays in the journal, and the next
     * message begins the actor again. Senders notice nothing, and no message or ask is lost. For
     * {@code @Durable} classes, and not for children. {@code @OnStop} and {@code @OnStart} run as with any stop and
     * start, and changes by {@code @OnStop} are kept.
     *
     * <p>An actor stays in memory while it has something to wait for: children, timers, a receive time-out, stashed
     * messages, asks without a reply yet, or stages in {@code pipeToSelf}. It also stays while it watches another
     * actor, or is watched.
     *
     * <p>An actor that comes back is made with the arguments of the spec that was given last for its name.
     *
     * @param time longer than zero; without it actors stay in memory. Each return costs reading the state, so a time of
     *     much less than a minute is seldom of use
     */
    public ActorSpec<R> passivateAfter(Duration time) {
        if (!Objects.requireNonNull(time, "time").isPositive()) {
            throw new IllegalArgumentException(
                    "an actor leaves memory after a time that is longer than zero, not " + time);
        }
        return new ActorSpec<>(plan, factory, arguments, scope, time);
    }

    /** The time without a message after which the actor leaves memory; empty if it stays. */
    public Optional<Duration> passivateAfter() {
        return Optional.ofNullable(idle);
    }

    /** The scope; null for an actor that lives where it is spawned. For the runtime. */
    public @Nullable Scope scope() {
        return scope;
    }

    /** The constructor's arguments, ready to be written for another node. For the runtime. */
    public Arguments arguments() {
        return arguments;
    }

    /** All settings of the actor. For the runtime. */
    public ActorPlan plan() {
        return plan;
    }

    /** The generated description of the actor's class. For the runtime. */
    @SuppressWarnings("unchecked") // the type with which it was made
    public ActorType<?, R> type() {
        return (ActorType<?, R>) plan.type();
    }

    /** Makes an instance with the arguments of this spec. For the runtime. */
    public ActorFactory<?> factory() {
        return factory;
    }

    /** The rules for failures of the actor. */
    public Supervision supervision() {
        return plan.supervision();
    }

    /** The mailbox of the actor. */
    public Mailbox mailbox() {
        return plan.mailbox();
    }

    /** The number of messages that the actor may stash. */
    public int stashCapacity() {
        return plan.stashCapacity();
    }

    /** Whether the state of the actor is kept in a journal. */
    public boolean durable() {
        return plan.durable();
    }

    @Override
    public String toString() {
        return "spec of " + plan.type().name();
    }
}
