package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Directive;
import dev.casty.Requirement;
import dev.casty.Result;
import dev.casty.Supervision;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The generated descriptor of an actor class, through which the runtime accesses its messages, handlers and hooks. Each
 * actor class has one instance, which is shared by all threads.
 *
 * @param <A> the actor's class
 * @param <R> the actor's generated ref class
 * @since 0.1.0
 */
public abstract class ActorType<A, R extends ActorRef> {
    /** The role of a class that declares none, and of a cluster node that declares none. */
    public static final String MAIN_ROLE = "main";

    private static final int DEFAULT_RETAINED_REQUESTS = 10_000;

    /** Initialized lazily. The race is benign, because concurrently created plans are equal. */
    private @Nullable ActorPlan plan;

    /** Constructor for generated subclasses, which pass their {@linkplain GeneratedCode version}. */
    protected ActorType(int version) {
        GeneratedCode.requireCurrent(getClass(), version);
    }

    /** Rejects a generated subclass that has no version. */
    protected ActorType() {
        this(GeneratedCode.UNVERSIONED);
    }

    /** Returns the plan for actors whose spec overrides no settings. */
    public final ActorPlan plan() {
        var known = plan;
        if (known == null) {
            known = ActorPlan.of(this);
            plan = known;
        }
        return known;
    }

    /**
     * Returns the type that this type substitutes for, whose refs can therefore point to actors of this type. That is
     * this type itself, except for a fake actor in a test.
     */
    public ActorType<?, ?> standsFor() {
        return this;
    }

    /** Returns the class name for logs and error messages, such as {@code "Outer.Cart"}. */
    public abstract String name();

    /** Returns the actor's class. */
    public abstract Class<A> actorClass();

    /** Returns the messages that the actor accepts in any of its behaviors. */
    public abstract MessageSet messages();

    /** Returns the dispatch table of the base behavior. */
    public abstract Handlers<A> handlers();

    /** Returns the codecs for the actor's messages and replies. */
    public MessageCodecs codecs() {
        return MessageCodecs.NONE;
    }

    /** Returns whether the class declares this exception, or a superclass of it, as a refusal. */
    public final boolean isRefusal(Throwable thrown) {
        return standsFor().codecs().isRefusal(thrown.getClass());
    }

    /**
     * Returns whether an instance of a durable actor may hold state that is derived from its persisted fields, so that
     * restoring those fields is not enough for a rollback.
     */
    public boolean mayHoldDerivedState() {
        return false;
    }

    /** Returns the name that identifies the class in journals and between nodes; see {@code @StableName}. */
    public String stableName() {
        return actorClass().getName();
    }

    /** Returns the actor's messages together with their codecs. */
    public final Protocol protocol() {
        return new Protocol(messages(), codecs());
    }

    /**
     * Reads constructor arguments that were written by {@link Arguments}, and returns a factory that uses them.
     *
     * @throws CodecException if no constructor matches the arguments
     */
    public ActorFactory<A> factory(Unpacker in) {
        throw new CodecException("the constructor arguments of " + name() + " can't be deserialized");
    }

    /**
     * Returns the {@linkplain StateType#signature type signature} of a constructor's serialized arguments.
     *
     * @param constructor the constructor's key, as written by {@link Arguments}
     */
    public String argumentSignature(String constructor) {
        return StateType.UNKNOWN;
    }

    /** Returns the keys of the constructors that {@link #factory} supports: those with serializable arguments. */
    public List<String> constructors() {
        return List.of();
    }

    /** Returns the {@code @Provided} dependencies that all constructors need, without which the actor can't run. */
    public List<Requirement<?>> requirements() {
        return List.of();
    }

    /** Returns the constructors that have {@code @Provided} parameters. */
    public List<ActorConstructor> injectedConstructors() {
        return List.of();
    }

    /** Creates a typed ref for this target. */
    public abstract R ref(Target target);

    /** Creates a typed context for this cell. */
    public abstract GeneratedContext<R> context(ActorCell cell);

    /** Returns the policy that the class's {@code @Supervised} annotation declares, or the default policy. */
    public Supervision supervision() {
        return Supervision.DEFAULT;
    }

    /**
     * Returns the {@code @Retry} settings of the handlers for a message.
     *
     * @param message the message's number, as returned by {@link MessageSet#indexOf}
     */
    public RetrySettings retry(int message) {
        return RetrySettings.NONE;
    }

    /** Returns the {@code @Limit} of the handler for a message, or null. */
    public @Nullable LimitSettings limit(Object message) {
        return null;
    }

    /** Returns the limits that the handlers declare. */
    public List<LimitSettings> limits() {
        return List.of();
    }

    /** Returns the schedules that the handlers declare. */
    public List<ScheduleType> schedules() {
        return List.of();
    }

    /** Returns the descriptor of the class's pool, or null if it has no {@code @Pool}. */
    public @Nullable PoolType<?> pool() {
        return null;
    }

    /** Returns the role that a cluster node needs in order to host the class. */
    public String role() {
        return MAIN_ROLE;
    }

    /** Returns how long the actor remembers the id of a {@code once} request; see {@code @RequestRetention}. */
    public Duration requestRetention() {
        return Duration.ofDays(1);
    }

    /** Returns how many ids of {@code once} requests the actor remembers; see {@code @RequestRetention}. */
    public int retainedRequests() {
        return DEFAULT_RETAINED_REQUESTS;
    }

    /** Returns whether the application has set {@link #retainedRequests}, which then applies to every storage. */
    public boolean hasRequestCount() {
        return false;
    }

    /**
     * Calls the {@code @OnResult} method for a call, and returns false if there is none.
     *
     * @param receiver the actor class that was called
     * @param type the class of the call, as the receiver declares it
     */
    public boolean handleResult(
            A actor, Class<?> receiver, Class<?> type, Object call, Result<?> result, GeneratedContext<?> context)
            throws Throwable {
        return false;
    }

    /** Returns the stable names of a saga's steps, in their order. The list is empty for any other class. */
    public List<String> sagaSteps() {
        return List.of();
    }

    /** Returns the {@link #sagaSteps} that are {@code @Retired}. */
    public List<String> retiredSagaSteps() {
        return List.of();
    }

    /** Returns the names of the fields and message components that {@code @Sensitive} redacts. */
    public Set<String> sensitive() {
        return Set.of();
    }

    /** Returns the descriptor of the persisted state, or null if the class is not {@code @Durable}. */
    public @Nullable StateType<A> state() {
        return null;
    }

    /** Returns the descriptor of the key, or null if the class is not {@code @Keyed}. */
    public @Nullable KeyType<R> key() {
        return null;
    }

    /**
     * Returns whether a keyed class that is not durable is known to have no state, hooks or deferred replies, so that
     * the memory budget may stop its idle actors.
     */
    public boolean isStateless() {
        return false;
    }

    /** Returns whether the class is {@code @Durable}. */
    public final boolean durable() {
        return state() != null;
    }

    /** Returns the descriptor of the class's events, or null if it has no {@code @Emits}. */
    public @Nullable EventType events() {
        return null;
    }

    /** Calls the {@code @OnStart} hook. */
    public void start(A actor, GeneratedContext<?> context) throws Throwable {}

    /** Returns whether the class has an {@code @OnStart} hook. */
    public boolean hasStartHook() {
        return false;
    }

    /** Calls the {@code @OnStop} hook. */
    public void stop(A actor, GeneratedContext<?> context) throws Throwable {}

    /** Returns whether the class has an {@code @OnStop} hook. */
    public boolean hasStopHook() {
        return false;
    }

    /**
     * Calls the {@code @PreRestart} hook, or the {@code @OnStop} hook if there is none. The latter never gets outdated
     * fields, because it might pay out or export what another process already has.
     */
    public void preRestart(A actor, Throwable cause, @Nullable Object message, GeneratedContext<?> context)
            throws Throwable {
        if (!(cause instanceof OutdatedInstanceException)) {
            stop(actor, context);
        }
    }

    /** Calls the {@code @PostRestart} hook, or the {@code @OnStart} hook if there is none. */
    public void postRestart(A actor, Throwable cause, GeneratedContext<?> context) throws Throwable {
        start(actor, context);
    }

    /** Returns whether the class has an {@code @OnChildFailure} hook. */
    public boolean decidesChildFailures() {
        return false;
    }

    /**
     * Calls the {@code @OnChildFailure} hook. A null result leaves the decision to the child's own supervision policy.
     */
    public @Nullable Directive childFailed(A actor, ActorRef child, Throwable cause, GeneratedContext<?> context)
            throws Throwable {
        return null;
    }
}
