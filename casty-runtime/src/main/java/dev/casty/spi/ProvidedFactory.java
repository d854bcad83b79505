package dev.casty.spi;

import dev.casty.Provisions;
import dev.casty.Requirement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An actor factory for a constructor with {@code @Provided} parameters.
 *
 * @param <A> the actor's class
 * @since 0.1.0
 */
public final class ProvidedFactory<A> implements ActorFactory<A> {
    private final @Nullable ActorConstructor signature;
    private final Constructor<A> constructor;
    private final List<Requirement<?>> requirements;

    /** A call to the actor's constructor. */
    @FunctionalInterface
    public interface Constructor<A> {
        /** Creates an instance, resolving its dependencies from the given bindings. */
        A create(Provisions given) throws Throwable;
    }

    private ProvidedFactory(
            @Nullable ActorConstructor signature, Constructor<A> constructor, List<Requirement<?>> requirements) {
        this.signature = signature;
        this.constructor = constructor;
        this.requirements = requirements;
    }

    /** Creates a factory from a constructor call and the dependencies that it requires. */
    public static <A> ProvidedFactory<A> of(Constructor<A> constructor, Requirement<?>... requirements) {
        return new ProvidedFactory<>(null, constructor, List.of(requirements));
    }

    /** Creates a factory that also tells providers which constructor it calls. */
    public static <A> ProvidedFactory<A> of(
            ActorConstructor signature, Constructor<A> constructor, Requirement<?>... requirements) {
        return new ProvidedFactory<>(signature, constructor, List.of(requirements));
    }

    @Override
    public A create() throws Throwable {
        return create(Provisions.none());
    }

    @Override
    public A create(Provisions given) throws Throwable {
        return constructor.create(bindings(given));
    }

    @Override
    public Provisions bindings(Provisions given) {
        return signature == null ? given : given.forConstructor(signature);
    }

    @Override
    public List<Requirement<?>> requirements() {
        return requirements;
    }
}
