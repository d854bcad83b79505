package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The generated descriptor of a {@code @Keyed} class, which converts between keys and names and implements the
 * generated methods {@code of}, {@code find} and {@code all}. Immutable.
 *
 * @param <R> the actor's generated ref class
 * @since 0.1.0
 */
public final class KeyType<R extends ActorRef> {

    private final ActorType<?, R> type;
    private final String prefix;
    private final int parts;
    private final Duration idle;
    private final Function<KeyReader, ActorSpec<R>> parser;

    /**
     * Creates a descriptor.
     *
     * @param prefix the value of the annotation
     * @param parts the number of strings, integers, UUIDs and enums in the key
     * @param parser reads these parts, and returns a spec with them as its arguments
     */
    public KeyType(
            ActorType<?, R> type, String prefix, int parts, Duration idle, Function<KeyReader, ActorSpec<R>> parser) {
        this.type = type;
        this.prefix = parts == 0 ? prefix : prefix + "-";
        this.parts = parts;
        this.idle = idle;
        this.parser = parser;
    }

    /** Returns the descriptor of the actor's class. */
    public ActorType<?, R> type() {
        return type;
    }

    /** Returns the text with which all names start, including the hyphen. */
    public String prefix() {
        return prefix;
    }

    /** Starts a name, to which the caller adds the parts of a key. */
    public KeyWriter name() {
        return new KeyWriter(type.name(), prefix, parts > 1);
    }

    /** Returns the spec of the actor with this name, or null if no key has that name. */
    public @Nullable ActorSpec<R> parse(String name) {
        if (!name.startsWith(prefix) || name.length() > KeyWriter.MAX_NAME_LENGTH) {
            return null;
        }
        try {
            return parser.apply(new KeyReader(name.substring(prefix.length()), parts))
                    .passivateAfter(idle);
        } catch (RuntimeException notAKey) { // also from the constructor of a record
            return null;
        }
    }

    /**
     * Returns the spec of the actor with this name.
     *
     * @throws IllegalArgumentException if no key has that name
     */
    public ActorSpec<R> spec(String name) {
        var spec = parse(name);
        if (spec == null) {
            throw new IllegalArgumentException(
                    "the name of a " + type.name() + " must be '" + prefix + "' and a key, but was '" + name + "'");
        }
        return spec;
    }

    /** Returns the parts of the key in a name as unescaped text, or null if no key has that name. */
    public @Nullable List<String> parts(String name) {
        if (parse(name) == null) {
            return null;
        }
        var reader = new KeyReader(name.substring(prefix.length()), parts);
        return IntStream.range(0, parts).mapToObj(_ -> reader.text()).toList();
    }

    /** Returns whether a class is keyed, and one of its keys has this name. */
    public static boolean isKey(ActorType<?, ?> type, String name) {
        var key = type.key();
        return key != null && key.parse(name) != null;
    }

    /** Implements {@code of}. A system that knows nothing of keys, such as a test double, spawns the actor. */
    public R ref(ActorSystem system, String name) {
        return Objects.requireNonNull(system, "system") instanceof KeyedSystem keyed
                ? type.ref(keyed.keyedTarget(this, name))
                : system.actor(name, spec(name));
    }

    /** Implements {@code find}. */
    public Optional<R> find(ActorSystem system, String name) {
        return keyed(system).hasState(this, name) ? Optional.of(ref(system, name)) : Optional.empty();
    }

    /** Implements {@code all}. */
    public Stream<R> all(ActorSystem system) {
        return keyed(system).namesWithState(this).map(name -> ref(system, name));
    }

    private static KeyedSystem keyed(ActorSystem system) {
        if (Objects.requireNonNull(system, "system") instanceof KeyedSystem keyed) {
            return keyed;
        }
        throw new UnsupportedOperationException(
                "the system '" + system.name() + "' has no stored states to search: in a test, use a Simulation");
    }

    /** Returns a reader for the key in a name. */
    KeyReader reader(String name) {
        if (parse(name) == null) {
            throw new IllegalStateException("the name of a " + type.name() + " must be '" + prefix
                    + "' and a key, from which its followers get their keys, but was '" + name + "'");
        }
        return new KeyReader(name.substring(prefix.length()), parts);
    }
}
