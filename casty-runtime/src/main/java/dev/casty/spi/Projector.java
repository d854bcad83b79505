package dev.casty.spi;

import dev.casty.stream.Logged;
import java.sql.Connection;
import java.util.List;
import java.util.function.Supplier;

/**
 * The base class of the class that is generated for a {@code @Projection}. It passes events to the projection's
 * handlers.
 *
 * @since 0.1.0
 */
public abstract class Projector {
    private final String name;
    private final int partitions;
    private final List<String> emitters;

    /**
     * Constructor for generated subclasses, which pass their {@linkplain GeneratedCode version} and the stable names of
     * the emitters.
     */
    protected Projector(int version, String name, int partitions, String... emitters) {
        GeneratedCode.requireCurrent(getClass(), version);
        this.name = name;
        this.partitions = partitions;
        this.emitters = List.of(emitters);
    }

    /** Rejects a generated subclass that has no version. */
    protected Projector(String name, int partitions, String... emitters) {
        this(GeneratedCode.UNVERSIONED, name, partitions, emitters);
    }

    /** Returns the name under which the position is stored. */
    public final String name() {
        return name;
    }

    /** Returns the declared number of partitions. */
    public final int partitions() {
        return partitions;
    }

    /** Returns the stable names of the emitters' classes. */
    public final List<String> emitters() {
        return emitters;
    }

    /** Returns the stable names of the event classes that have a handler. */
    public abstract List<String> handledEvents();

    /** Returns the declared partition key, or an empty string. */
    public String partitionBy() {
        return "";
    }

    /** Returns the largest number of events that may share a transaction. */
    public int batchSize() {
        return 1_000;
    }

    /** Returns the component of an event that {@link #partitionBy} names as text, or an empty string if it has none. */
    public String partitionKey(Object event) {
        return "";
    }

    /** Returns the annotated class. */
    public abstract Class<?> projectionClass();

    /** Calls the handler for an event, unless the projection ignores it. */
    public abstract void handle(Logged<?> logged, Supplier<Connection> connection) throws Exception;

    /** Calls the {@code @OnRebuild} method, and returns false if there is none. */
    public boolean reset(Supplier<Connection> connection) throws Exception {
        return false;
    }

    /** Returns a logged event with a more specific type. */
    protected static <E> Logged<E> narrow(Logged<?> logged, E event) {
        return new Logged<>(logged.emitter(), logged.key(), logged.position(), logged.time(), event);
    }

    /** Returns the exception for an event that was added to its emitter after the projection had been compiled. */
    protected static IllegalStateException unhandled(Logged<?> logged) {
        return new IllegalStateException(
                "the projection has no handler for " + logged.event().getClass().getName() + ". Compile it again");
    }
}
