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
 * Describes an actor to spawn: its class, its constructor arguments and its settings. Create a spec with the generated
 * {@code CartRef.spec(…)}, and pass it to {@link ActorSystem#actor(String, ActorSpec)} or
 * {@link ActorContext#actor(String, ActorSpec)}. The same arguments are reused for every restart.
 *
 * <p>A spec is immutable, so each method that changes a setting returns a copy.
 *
 * @param <R> the actor's generated ref class
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public final class ActorSpec<R extends ActorRef> {
    /** The default maximum number of stashed messages. */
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

    /** Creates a spec for an actor of this type. For generated code; applications use {@code CartRef.spec(…)}. */
    public static <A, R extends ActorRef> ActorSpec<R> of(
            ActorType<A, R> type, ActorFactory<A> factory, Arguments arguments) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(factory, "factory");
        Objects.requireNonNull(arguments, "arguments");
        return new ActorSpec<>(type.plan(), factory, arguments, null, null);
    }

    /**
     * Creates a spec whose constructor arguments are not serializable, so that the actor can run only where it is
     * spawned. For generated code; applications use {@code CartRef.spec(…)}.
     */
    public static <A, R extends ActorRef> ActorSpec<R> of(ActorType<A, R> type, ActorFactory<A> factory) {
        return of(type, factory, out -> {
            throw new CodecException("the arguments of " + type.name() + " can't be serialized");
        });
    }

    /** Returns a copy with this supervision policy, which replaces the class's whole {@code @Supervised} annotation. */
    public ActorSpec<R> supervision(Supervision changed) {
        Objects.requireNonNull(changed, "supervision");
        return with(plan.supervision(changed));
    }

    /** Returns a copy with this mailbox configuration. Mailboxes are unbounded by default. */
    public ActorSpec<R> mailbox(Mailbox changed) {
        Objects.requireNonNull(changed, "mailbox");
        return with(plan.mailbox(changed));
    }

    /**
     * Returns a copy with this maximum number of stashed messages; {@value #DEFAULT_STASH_CAPACITY} by default.
     *
     * @throws IllegalArgumentException if the capacity is less than 1
     */
    public ActorSpec<R> stashCapacity(int changed) {
        if (changed < 1) {
            throw new IllegalArgumentException("stashCapacity must be at least 1, but was " + changed);
        }
        return with(plan.stashCapacity(changed));
    }

    /**
     * Returns a copy with persistence turned on or off. It is on by default for a {@code @Durable} class. With
     * {@code false}, the actor needs no journal, and loses its state when it stops or restarts.
     *
     * @throws IllegalArgumentException if the argument is {@code true} and the class is not {@code @Durable}
     */
    public ActorSpec<R> durable(boolean changed) {
        if (changed && !plan.type().durable()) {
            throw new IllegalArgumentException(
                    plan.type().name() + " is not @Durable: annotate the class, so that the compiler checks its state");
        }
        return with(plan.durable(changed));
    }

    /**
     * Returns a copy with this scope, which determines where in a cluster the actor runs. Without a scope, the actor
     * runs in the system that spawns it. Spawning a spec with a scope in a system that is not a cluster node throws
     * {@link IllegalStateException}.
     */
    public ActorSpec<R> scope(Scope changed) {
        return new ActorSpec<>(plan, factory, arguments, Objects.requireNonNull(changed, "scope"), idle);
    }

    /**
     * Returns a copy that passivates the actor, which removes it from memory, when it has received no message for this
     * long. Its state stays in the journal, and the next message or reminder reactivates it. Passivation is transparent
     * to senders, and loses no messages or asks. {@code @OnStop} and {@code @OnStart} run as they do for any stop and
     * start, and changes made by {@code @OnStop} are persisted.
     *
     * <p>Only top-level durable actors can be passivated; spawning any other actor with this setting throws
     * {@link IllegalArgumentException}. An actor stays in memory while it has children, timers, a receive timeout,
     * stashed messages, unanswered asks or pending {@code pipeToSelf} calls, and while it watches another actor or is
     * being watched.
     *
     * <p>A reactivated actor gets the constructor arguments of the spec that was most recently spawned under its name.
     *
     * @param time the idle timeout; must be positive. By default, actors are never passivated. Each reactivation has to
     *     read the state, so a timeout much shorter than a minute is rarely useful
     */
    public ActorSpec<R> passivateAfter(Duration time) {
        if (!Objects.requireNonNull(time, "time").isPositive()) {
            throw new IllegalArgumentException("passivateAfter must be positive, but was " + time);
        }
        return new ActorSpec<>(plan, factory, arguments, scope, time);
    }

    /** Returns the idle timeout after which the actor is passivated, or an empty optional if it stays in memory. */
    public Optional<Duration> passivateAfter() {
        return Optional.ofNullable(idle);
    }

    /**
     * Returns the scope, or null if the actor runs where it is spawned. For use by the runtime.
     *
     * @hidden
     */
    public @Nullable Scope scope() {
        return scope;
    }

    /**
     * Returns the serializer of the constructor arguments. For use by the runtime.
     *
     * @hidden
     */
    public Arguments arguments() {
        return arguments;
    }

    /**
     * Returns the actor's type, supervision, mailbox, stash and persistence settings. For use by the runtime.
     *
     * @hidden
     */
    public ActorPlan plan() {
        return plan;
    }

    /**
     * Returns the generated descriptor of the actor's class. For use by the runtime.
     *
     * @hidden
     */
    @SuppressWarnings("unchecked") // the plan holds the type that was passed to of()
    public ActorType<?, R> type() {
        return (ActorType<?, R>) plan.type();
    }

    /**
     * Returns the factory that creates instances with this spec's arguments. For use by the runtime.
     *
     * @hidden
     */
    public ActorFactory<?> factory() {
        return factory;
    }

    /** Returns the actor's supervision policy. */
    public Supervision supervision() {
        return plan.supervision();
    }

    /** Returns the actor's mailbox configuration. */
    public Mailbox mailbox() {
        return plan.mailbox();
    }

    /** Returns the maximum number of messages that the actor can stash. */
    public int stashCapacity() {
        return plan.stashCapacity();
    }

    /** Returns whether the actor's state is persisted in a journal. */
    public boolean durable() {
        return plan.durable();
    }

    @Override
    public String toString() {
        return "spec of " + plan.type().name();
    }
}
