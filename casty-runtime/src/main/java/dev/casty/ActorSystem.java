package dev.casty;

import dev.casty.inspect.Inspector;
import dev.casty.journal.Journal;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.schedule.Cron;
import dev.casty.stream.Projections;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.SystemListener;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A container that runs actors, looks them up by name, and stops them when it is closed. An application usually has one
 * system. All methods are thread-safe.
 *
 * @since 0.1.0
 */
public interface ActorSystem extends AutoCloseable {
    /** Starts a system with the default settings and no journal. */
    static ActorSystem create() {
        return builder().build();
    }

    /** Returns a builder for a new system. */
    static Builder builder() {
        return new Builder();
    }

    /** Returns the system's name, which is {@code "casty"} by default. */
    String name();

    /**
     * Returns the actor with this name, spawning it from {@code spec} if it doesn't exist. Does not block; the
     * constructor runs asynchronously on the actor, and messages can be sent right away.
     *
     * <p>An actor that is already running keeps its constructor arguments and settings. The exception is an actor that
     * Casty reactivated from stored arguments, for example for a reminder: if {@code spec} differs, that actor is
     * stopped and started again from {@code spec}.
     *
     * @param name 1 to 255 characters; must not contain {@code /} or start with {@code $}
     * @throws IllegalArgumentException if the name is invalid or belongs to an actor of another class, if a dependency
     *     of the constructor was not {@linkplain Builder#provide(Class, Object) provided}, or if the spec enables
     *     passivation for a non-durable actor
     * @throws IllegalStateException if the system is closed, if the actor is durable and the system has no journal, or
     *     if the spec has a scope and the system is not a cluster node
     */
    <R extends ActorRef> R actor(String name, ActorSpec<R> spec);

    /**
     * Spawns a new actor with a generated name. Otherwise like {@link #actor(String, ActorSpec)}, except that the actor
     * can't be durable.
     *
     * @throws IllegalStateException if the system is closed
     */
    <R extends ActorRef> R actor(ActorSpec<R> spec);

    /**
     * Stops an actor after its current handler returns. Its children stop first, then its {@code @OnStop} hook runs,
     * and the messages in its mailbox become dead letters. Does not wait for the actor to stop, and does nothing if it
     * has already stopped.
     *
     * @throws IllegalArgumentException if the actor belongs to another system
     */
    void stop(ActorRef ref);

    /**
     * Prepares a transaction over durable keyed actors, which change together or not at all. Does not block.
     *
     * @param participants the actors that the transaction may ask, in any order
     * @throws IllegalArgumentException if there are none or more than {@value TransactionBuilder#MAX_PARTICIPANTS}, or
     *     if one is not a durable keyed actor of this system
     * @throws UnsupportedOperationException if the storage can't commit several actors together, as with replicas
     */
    default TransactionBuilder transaction(ActorRef... participants) {
        return transaction(List.of(Objects.requireNonNull(participants, "participants")));
    }

    /** Like {@link #transaction(ActorRef...)}, for a number of participants that is known only at run time. */
    TransactionBuilder transaction(Collection<? extends ActorRef> participants);

    /** Returns this system's event stream. */
    Events events();

    /**
     * Starts reminders and redelivery in a system that was built with {@link Builder#holdBackgroundWork}. Call it when
     * the application has spawned the actors that this work depends on. Does not block; further calls do nothing.
     */
    void startBackgroundWork();

    /**
     * Returns the system's wall clock. Actors should use it instead of {@code Instant.now()}, because it follows
     * virtual time in a simulation.
     */
    InstantSource clock();

    /**
     * Registers a listener for this system's events. If it implements {@link dev.casty.telemetry.MessageListener}, it
     * is also notified of each message.
     *
     * <p>Messages already in flight at registration are not reported. Messages in flight at cancellation may still be
     * reported.
     *
     * @return a handle that unregisters the listener
     */
    Cancellable listen(SystemListener listener);

    /**
     * Returns a snapshot of this system's metrics.
     *
     * <p>The values are approximate, because the actors keep running while they are counted. The call visits every
     * actor, which takes a few milliseconds per 100,000 actors. Handled messages are counted only while a
     * {@link dev.casty.telemetry.MessageListener} is registered.
     */
    List<Figure> figures();

    /**
     * Returns the system's current readiness and liveness, with the reasons for any problem. Does not block, is cheap
     * enough for frequent probes, and also works after the system has been closed.
     */
    Health health();

    /** Returns an inspector for this system's actors, running handlers and state. Does not block. */
    Inspector inspector();

    /** Returns the projections of this system's event log. Does not block. */
    Projections projections();

    /**
     * Shuts the system down gracefully, and blocks until it has stopped. The actors first handle the messages that are
     * already queued, and any that they send each other as a result. They are then stopped, children before parents,
     * and the journal is closed. Any remaining or later message becomes a dead letter.
     *
     * <p>If the actors have not stopped within the {@linkplain Builder#shutdownTimeout shutdown timeout}, running
     * handlers are interrupted. After another 5 s, this method logs the actors that are still running and stops waiting
     * for them. A cluster node first hands its replicated actors over to other nodes, which takes additional time.
     *
     * <p>A second call waits for the same shutdown to complete. If one of this system's actors calls this method, it
     * starts the shutdown and returns immediately.
     */
    @Override
    void close();

    /** A builder for an {@link ActorSystem}. Not thread-safe. */
    final class Builder {
        private String name = "casty";
        private Duration askTimeout = Duration.ofSeconds(5);
        private int workers = SystemConfig.defaultWorkers();
        private Duration shutdownTimeout = SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT;
        private OptionalLong memoryBudget = OptionalLong.empty();
        private @Nullable Journal journal;
        private final List<SystemListener> listeners = new ArrayList<>();
        private final List<LimitOverride> limits = new ArrayList<>();
        private final Map<String, Cron> schedules = new TreeMap<>();
        private final Map<String, Integer> poolSizes = new TreeMap<>();
        private Provisions provisions = Provisions.none();
        private boolean holdsBackgroundWork;

        private Builder() {}

        /**
         * Sets the system's name, which appears in logs and thread names; {@code "casty"} by default. Must not be
         * blank.
         */
        public Builder name(String name) {
            if (Objects.requireNonNull(name, "name").isBlank()) {
                throw new IllegalArgumentException("name must not be blank");
            }
            this.name = name;
            return this;
        }

        /**
         * Sets the timeout for asks that don't specify one; must be positive, and is 5 s by default. A platform thread
         * that asks a durable actor may perform the journal write itself, and can therefore exceed the timeout by the
         * duration of one disk write.
         */
        public Builder askTimeout(Duration askTimeout) {
            if (!Objects.requireNonNull(askTimeout, "askTimeout").isPositive()) {
                throw new IllegalArgumentException("askTimeout must be positive, but was " + askTimeout);
            }
            this.askTimeout = askTimeout;
            return this;
        }

        /**
         * Sets the number of workers, the virtual threads that run actors; one per available processor by default. More
         * workers than processors add no parallelism.
         *
         * <p>This is not a limit on concurrent handlers: a worker whose handler blocks is replaced, and so are all
         * workers if long computations keep other actors waiting.
         *
         * @throws IllegalArgumentException if {@code workers} is not between 1 and 1,024
         */
        public Builder workers(int workers) {
            this.workers = SystemConfig.checkWorkers(workers);
            return this;
        }

        /**
         * Sets how long {@link ActorSystem#close} lets the actors handle their queued messages and stop before it
         * interrupts running handlers; 10 s by default. The last tenth of this time, but at most 1 s, is reserved for
         * stopping, so messages that are still queued by then become dead letters.
         *
         * @throws IllegalArgumentException if {@code shutdownTimeout} is not positive
         */
        public Builder shutdownTimeout(Duration shutdownTimeout) {
            this.shutdownTimeout = SystemConfig.checkShutdownTimeout(shutdownTimeout);
            return this;
        }

        /**
         * Sets the estimated heap, in bytes, that durable {@code @Keyed} actors may take. By default, all systems in
         * the JVM share a third of the maximum heap. {@code Long.MAX_VALUE} turns the budget off.
         *
         * <p>When the budget is nearly full, the least recently used actors are passivated before their idle time, and
         * activations wait if that doesn't keep up. Actors with unfinished work stay in memory, and those with an
         * {@code @OnStop} hook or an idle time of more than 10 minutes leave only as a last resort.
         * {@link ActorSystem#health} warns if such actors fill the budget. The budget shrinks while the heap stays
         * nearly full.
         *
         * @throws IllegalArgumentException if {@code bytes} is not positive
         */
        public Builder memoryBudget(long bytes) {
            memoryBudget = OptionalLong.of(SystemConfig.checkMemoryBudget(bytes));
            return this;
        }

        /**
         * Sets the journal that stores the state of {@code @Durable} actors. There is none by default, in which case
         * durable actors can't be spawned. The system opens the journal when it starts, and closes it on shutdown.
         */
        public Builder journal(Journal journal) {
            this.journal = Objects.requireNonNull(journal, "journal");
            return this;
        }

        /**
         * Registers a listener before any actor starts, so that it misses no events. See {@link ActorSystem#listen}.
         */
        public Builder listener(SystemListener listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Registers a dependency to inject into {@code @Provided} constructor parameters of exactly this type. The
         * value is never serialized. It replaces any earlier registration for the type.
         */
        public <T> Builder provide(Class<T> type, T value) {
            provisions = provisions.with(type, value);
            return this;
        }

        /** Like {@link #provide(Class, Object)}, but for parameters annotated with {@code @Provided(name)}. */
        public <T> Builder provide(Class<T> type, String name, T value) {
            provisions = provisions.with(type, name, value);
            return this;
        }

        /**
         * Adds a provider, such as a dependency injection container, for the dependencies that were not registered with
         * {@link #provide(Class, Object)}. Providers are consulted in the order in which they were added.
         */
        public Builder provide(Provider provider) {
            provisions = provisions.with(provider);
            return this;
        }

        /**
         * Makes {@link #build} fail if any actor class on the class path has a {@code @Provided} dependency that is
         * missing, or a view or an event log that the journal doesn't support. Use it in applications that use all of
         * their actor classes. By default, these problems are logged at startup, and only spawning an affected actor
         * throws.
         */
        public Builder requireProvided() {
            provisions = provisions.required();
            return this;
        }

        /**
         * Overrides the numbers of a {@code @Limit}, replacing any earlier override with the same name. The system logs
         * a warning at startup if it finds no limit with that name.
         */
        public Builder limit(LimitOverride override) {
            limits.add(Objects.requireNonNull(override, "override"));
            return this;
        }

        /**
         * Overrides the times of a {@link dev.casty.schedule.Schedule}. {@link Cron#NEVER} pauses it, and the times
         * that it misses meanwhile count like those of any downtime. The system logs a warning at startup if it finds
         * no schedule with that name.
         */
        public Builder schedule(String name, Cron cron) {
            schedules.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(cron, "cron"));
            return this;
        }

        /**
         * Overrides the size of a {@link dev.casty.pool.Pool}. The system logs a warning at startup if it finds no pool
         * with that name.
         *
         * @throws IllegalArgumentException if {@code size} is not positive
         */
        public Builder poolSize(String name, int size) {
            poolSizes.put(name, SystemConfig.checkPoolSize(name, size));
            return this;
        }

        /**
         * Holds back all reminders and schedules, and the deliveries that an earlier run has left pending, until
         * {@link ActorSystem#startBackgroundWork} is called. Actors can be spawned and used in the meantime. A new
         * delivery is held back only if an older delivery to the same receiver is.
         */
        public Builder holdBackgroundWork() {
            holdsBackgroundWork = true;
            return this;
        }

        /**
         * Starts the system. If a journal is configured, this method opens it and blocks while it is read.
         *
         * @throws dev.casty.journal.JournalException if the journal can't be opened, for example because another
         *     process is using it or it is corrupt
         * @throws IllegalStateException if {@link #requireProvided} was called and dependencies are missing, or if
         *     there is a schedule but no journal
         */
        public ActorSystem build() {
            var config = new SystemConfig(
                    name,
                    askTimeout,
                    journal,
                    List.copyOf(listeners),
                    provisions,
                    holdsBackgroundWork,
                    shutdownTimeout,
                    List.copyOf(limits),
                    memoryBudget,
                    new TreeMap<>(schedules),
                    new TreeMap<>(poolSizes));
            return LocalSystem.start(config, workers);
        }
    }
}
