package dev.casty.spi;

import java.util.List;
import java.util.Objects;

/**
 * The signature of an actor's constructor that has {@code @Provided} parameters. With it, a {@link dev.casty.Provider}
 * can locate a parameter and honor a container's own annotations. Generated code creates one instance per constructor.
 *
 * @since 0.1.0
 */
public final class ActorConstructor {
    private final Class<?> actorClass;
    private final List<String> parameterNames;
    private final List<Class<?>> parameterTypes;

    private ActorConstructor(Class<?> actorClass, List<String> parameterNames, List<Class<?>> parameterTypes) {
        if (parameterNames.size() != parameterTypes.size()) {
            throw new IllegalArgumentException("Every parameter must have a name and a type, but got " + parameterNames
                    + " and " + parameterTypes);
        }
        this.actorClass = Objects.requireNonNull(actorClass, "actorClass");
        this.parameterNames = parameterNames;
        this.parameterTypes = parameterTypes;
    }

    /** Creates a signature. */
    public static ActorConstructor of(Class<?> actorClass, List<String> parameterNames, Class<?>... parameterTypes) {
        return new ActorConstructor(actorClass, List.copyOf(parameterNames), List.of(parameterTypes));
    }

    /** Returns the class that declares the constructor. */
    public Class<?> actorClass() {
        return actorClass;
    }

    /** Returns the names of all parameters, injected or not. They don't depend on the {@code -parameters} option. */
    public List<String> parameterNames() {
        return parameterNames;
    }

    /** Returns the erased types of all parameters, injected or not. */
    public List<Class<?>> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public String toString() {
        return actorClass.getName() + "(" + String.join(", ", parameterNames) + ")";
    }
}
