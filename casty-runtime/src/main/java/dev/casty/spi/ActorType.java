package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Directive;
import dev.casty.Requirement;
import dev.casty.Supervision;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The generated description of an actor's class, for the runtime: its messages, its handlers, its hooks. Each class has
 * one, without state.
 *
 * @param <A> the actor's class
 * @param <R> its generated ref
 */
public abstract class ActorType<A, R extends ActorRef> {
    /** Made by whoever comes first; a second one made at the same time is equal. */
    private @Nullable ActorPlan plan;

    /** For generated classes. */
    protected ActorType() {}

    /** The settings of actors whose specs change nothing. */
    public final ActorPlan plan() {
        var known = plan;
        if (known == null) {
            known = ActorPlan.of(this);
            plan = known;
        }
        return known;
    }

    /**
     * The type whose place this one takes: refs of that one lead to actors of this one. It is this one itself, except in a
     * test that fakes an actor.
     */
    public ActorType<?, ?> standsFor() {
        return this;
    }

    /** The name of the class in messages to people, such as {@code "Outer.Cart"}. */
    public abstract String name();

    /** The actor's class. */
    public abstract Class<A> actorClass();

    /** The messages that the actor takes, in any behaviour. */
    public abstract MessageSet messages();

    /** The handlers of the base behaviour. */
    public abstract Handlers<A> handlers();

    /** The codecs of its messages and replies. */
    public MessageCodecs codecs() {
        return MessageCodecs.NONE;
    }

    /** The name of the class in journals and between nodes; see {@code @StableName}. */
    public String stableName() {
        return actorClass().getName();
    }

    /** The messages with their codecs. */
    public final Protocol protocol() {
        return new Protocol(messages(), codecs());
    }

    /**
     * Reads the arguments of a spec, which {@link Arguments} has written.
     *
     * @throws CodecException if there is no constructor for them
     */
    public ActorFactory<A> factory(Unpacker in) {
        throw new CodecException("the arguments of " + name() + " can't be read");
    }

    /**
     * As what the arguments of a constructor are written: see {@link StateType#signature}.
     *
     * @param constructor as {@link Arguments} calls it
     */
    public String argumentSignature(String constructor) {
        return StateType.UNKNOWN;
    }

    /**
     * The constructors whose arguments {@link #factory} reads, by the types and names of their parameters, as {@link Arguments} writes them. Empty if the
     * class was compiled by a version that does not tell.
     */
    public List<String> constructors() {
        return List.of();
    }

    /** What every constructor takes of its process: without that, no system can run such an actor. */
    public List<Requirement<?>> requirements() {
        return List.of();
    }

    /** Makes a ref for this target. */
    public abstract R ref(Target target);

    /** Makes a context for this cell. */
    public abstract GeneratedContext<R> context(ActorCell cell);

    /** The supervision of the class's {@code @Supervised}. */
    public Supervision supervision() {
        return Supervision.DEFAULT;
    }

    /**
     * The {@code @Retry} settings of the handlers for a message.
     *
     * @param message the number of the message's class, as in {@link MessageSet#indexOf}
     */
    public RetrySettings retry(int message) {
        return RetrySettings.NONE;
    }

    /** The names of fields, and of components of messages, whose values are shown to nobody: see {@code @Sensitive}. */
    public Set<String> sensitive() {
        return Set.of();
    }

    /** The description of the persisted state; null if the class is not {@code @Durable}. */
    public @Nullable StateType<A> state() {
        return null;
    }

    /** Whether the class is {@code @Durable}. */
    public final boolean durable() {
        return state() != null;
    }

    /** Calls the {@code @OnStart} hook. */
    public void start(A actor, GeneratedContext<?> context) throws Throwable {}

    /** Calls the {@code @OnStop} hook. */
    public void stop(A actor, GeneratedContext<?> context) throws Throwable {}

    /** Calls the {@code @PreRestart} hook, or the {@code @OnStop} hook if there is none. */
    public void preRestart(A actor, Throwable cause, @Nullable Object message, GeneratedContext<?> context)
            throws Throwable {
        stop(actor, context);
    }

    /** Calls the {@code @PostRestart} hook, or the {@code @OnStart} hook if there is none. */
    public void postRestart(A actor, Throwable cause, GeneratedContext<?> context) throws Throwable {
        start(actor, context);
    }

    /** Whether there is an {@code @OnChildFailure} hook. */
    public boolean decidesChildFailures() {
        return false;
    }

    /** Calls the {@code @OnChildFailure} hook. Null leaves the decision to the child's own supervision. */
    public @Nullable Directive childFailed(A actor, ActorRef child, Throwable cause, GeneratedContext<?> context)
            throws Throwable {
        return null;
    }
}
