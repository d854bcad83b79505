package dev.casty.tests.evolution;

import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A type in the source of a random actor, which changes from version to version. Values stay valid across versions
 * because they refer to constants and components by identity, and {@link #code} renders them with the current names.
 */
interface RandomType {
    /** Returns the type as it appears in the source. */
    String name();

    /** Returns the type as it appears in a type argument. */
    default String boxed() {
        return name();
    }

    Object random(RandomGenerator random);

    /** Returns a Java expression for the value in the current version. */
    String code(Object value);

    /** Returns the default for a component that was not stored, regardless of the record's constructor. */
    default @Nullable Object absent() {
        return null;
    }

    /** Changes the type in a way that the guide permits. */
    default void change(RandomActorSource actor) {}

    /** Adds the declarations that this type needs to the actor's source. */
    default void declare(Set<String> declarations) {}

    /** A string. */
    record Text() implements RandomType {
        @Override
        public String name() {
            return "String";
        }

        @Override
        public Object random(RandomGenerator random) {
            return "teapot für Eve 茶".substring(random.nextInt(16)).repeat(random.nextInt(4));
        }

        @Override
        public String code(Object value) {
            return '"' + (String) value + '"';
        }
    }

    /** An {@code Optional}. */
    record Maybe(RandomType value) implements RandomType {
        @Override
        public String name() {
            return "Optional<" + value.boxed() + ">";
        }

        @Override
        public Object random(RandomGenerator random) {
            return random.nextBoolean() ? absent() : Optional.of(value.random(random));
        }

        @Override
        public String code(Object optional) {
            return ((Optional<?>) optional)
                    .map(each -> "Optional.of(" + value.code(each) + ")")
                    .orElse("Optional.empty()");
        }

        @Override
        public Object absent() {
            return Optional.empty();
        }

        @Override
        public void change(RandomActorSource actor) {
            value.change(actor);
        }

        @Override
        public void declare(Set<String> declarations) {
            value.declare(declarations);
        }
    }
}
