package dev.casty;

import dev.casty.inspect.Inspector;
import dev.casty.journal.Journal;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A container that runs actors, finds them by name, and stops them when it is closed. A program usually has one. Any
 * thread may call its methods.
 */
public interface ActorSystem extends AutoCloseable {
    /** Starts a system with all defaults. */
    static ActorSystem create() {
        return builder().build();
    }

    /** Begins to configure a system. */
    static Builder builder() {
        return new Builder();
    }

    /** The name from the builder, {@code "casty"} by default. */
    String name();

    /**
     * Gets the actor of this name, or makes a new one from {@code spec}. Returns at once; the constructor runs on the
     * actor.
     *
     * @param name not empty, without {@code /}, not starting with {@code $}
     * @throws IllegalArgumentException if an actor of another class has the name, or its constructor takes what was not {@linkplain Builder#provide(Class, Object)
     *     provided}
     * @throws IllegalStateException if the system is closed
     */
    <R extends ActorRef> R actor(String name, ActorSpec<R> spec);

    /**
     * Makes a new actor, under a name that the system chooses. Returns at once.
     *
     * @throws IllegalStateException if the system is closed
     */
    <R extends ActorRef> R actor(ActorSpec<R> spec);

    /**
     * Stops an actor when its current handler has ended: its children first, then its {@code @OnStop} hook. The
     * messages in its mailbox become dead letters. Returns at once. Stopping a stopped actor does nothing.
     *
     * @throws IllegalArgumentException if the actor belongs to another system
     */
    void stop(ActorRef ref);

    /** The events of this system: dead letters, failures, restarts. */
    Events events();

    /**
     * Starts reminders and redelivery in a system that was built with {@link Builder#holdBackgroundWork}. Call it when
     * the application has spawned the actors that this work depends on. Returns at once; further calls do nothing.
     */
    default void startBackgroundWork() {}

    /**
     * The time of day in this system, for whatever an actor notes or compares. It is the machine's, and in a test in virtual
     * time the test's. {@code Instant.now()} is the machine's in both.
     */
    default InstantSource clock() {
        return InstantSource.system();
    }

    /**
     * Lets {@code listener} hear of all that happens from now on: of actors, and of messages if it is a {@link
     * dev.casty.telemetry.MessageListener}. Messages that are on their way then are left out; and after the end, those that are may still be told.
     *
     * @return ends it
     */
    default Cancellable listen(SystemListener listener) {
        throw new UnsupportedOperationException(this + " tells nobody what happens in it");
    }

    /**
     * Numbers of this system for its operator: how many actors and messages there are by class, how busy it is, how much room its journal has. They are
     * counted while the actors go on, so they are about right; a hundred thousand actors take some milliseconds. Numbers of messages by class are there while a {@link
     * dev.casty.telemetry.MessageListener} listens.
     */
    default List<Figure> figures() {
        return List.of();
    }

    /**
     * Says whether this system can serve at this moment, and what is in its way if not: its journal has failed, or has no room to spare; or the
     * system is closing. Returns at once, and may be called as often as a probe likes, also when the system is closed.
     */
    default Health health() {
        return Health.GOOD;
    }

    /**
     * Looks into this system: its actors, what they do, and what they know. Returns at once.
     *
     * @throws UnsupportedOperationException if this system is not one of Casty's own
     */
    default Inspector inspector() {
        throw new UnsupportedOperationException(this + " can't be looked into");
    }

    /**
     * Stops all actors, children before parents, and returns when they have stopped. Earlier messages are handled
     * first.
     *
     * <p>This takes at most 15 s. After 10 s running handlers are interrupted. After 5 s more the log names the actors
     * that still run. From then on messages are dead letters. A second call waits for the same end. A call by an actor
     * of this system begins the stop and returns at once.
     */
    @Override
    void close();

    /** Settings for a new system. Not thread-safe. */
    final class Builder {
        private String name = "casty";
        private Duration askTimeout = Duration.ofSeconds(5);
        private @Nullable Journal journal;
        private final List<SystemListener> listeners = new ArrayList<>();
        private Provisions provisions = Provisions.none();
        private boolean holdsBackgroundWork;

        private Builder() {}

        /** Sets the name of the system, for logs and thread names; {@code "casty"} by default. */
        public Builder name(String name) {
            if (Objects.requireNonNull(name, "name").isBlank()) {
                throw new IllegalArgumentException("a system's name is not blank");
            }
            this.name = name;
            return this;
        }

        /**
         * Sets the time-out of asks that name none; longer than zero, 5 s by default. A platform thread that asks a
         * durable actor may return later, by the time of one write to the disk, because it may do that write.
         */
        public Builder askTimeout(Duration askTimeout) {
            if (!Objects.requireNonNull(askTimeout, "askTimeout").isPositive()) {
                throw new IllegalArgumentException("an ask's time-out is longer than zero, not " + askTimeout);
            }
            this.askTimeout = askTimeout;
            return this;
        }

        /**
         * Sets the journal for the state of {@code @Durable} actors. Without one, no such actor can be spawned. The
         * system opens the journal when it starts, and closes it when it is closed.
         */
        public Builder journal(Journal journal) {
            this.journal = Objects.requireNonNull(journal, "journal");
            return this;
        }

        /** Adds a listener that hears of all that happens, from the first actor on. As {@link ActorSystem#listen}. */
        public Builder listener(SystemListener listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Gives a value to the constructors of actors: to their parameters of exactly this type with {@code @Provided}. It stays in this process, and takes the
         * place of an earlier one of the type, so that a test can put a fake there.
         */
        public <T> Builder provide(Class<T> type, T value) {
            provisions = provisions.with(type, value);
            return this;
        }

        /** As {@link #provide(Class, Object)}, for one of several values of a type: to parameters with {@code @Provided(name)}. */
        public <T> Builder provide(Class<T> type, String name, T value) {
            provisions = provisions.with(type, name, value);
            return this;
        }

        /** Adds a provider, such as a container, which is asked for what was not given by {@link #provide(Class, Object)}. */
        public Builder provide(Provider provider) {
            provisions = provisions.with(provider);
            return this;
        }

        /**
         * Lets {@link #build} fail if any actor class of the program needs something that is not provided. For programs that use all actors on their class path.
         * Without this, the log names what is missing, and the actor is refused when it is spawned.
         */
        public Builder requireProvided() {
            provisions = provisions.required();
            return this;
        }

        /**
         * Holds back all reminders, and the deliveries that an earlier run has left pending, until {@link
         * ActorSystem#startBackgroundWork} is called. Actors can be spawned and used meanwhile. A new delivery waits only
         * if an older one to the same receiver does.
         */
        public Builder holdBackgroundWork() {
            holdsBackgroundWork = true;
            return this;
        }

        /**
         * Starts the system. If there is a journal, this opens it, and blocks while it is read.
         *
         * @throws dev.casty.journal.JournalException if the journal can't be opened: another process has it, or it is
         *     damaged
         * @throws IllegalStateException after {@link #requireProvided}, naming the actors that lack something, and what
         */
        public ActorSystem build() {
            return LocalSystem.start(new SystemConfig(
                    name, askTimeout, journal, List.copyOf(listeners), provisions, holdsBackgroundWork));
        }
    }
}
