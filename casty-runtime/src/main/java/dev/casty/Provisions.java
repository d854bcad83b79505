package dev.casty;

import dev.casty.spi.ActorConstructor;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The dependency injection bindings of a system: the values and providers for {@code @Provided} constructor parameters.
 * Immutable. Applications usually call {@link ActorSystem.Builder#provide(Class, Object)}.
 *
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public final class Provisions {
    private static final Provisions NONE = new Provisions(Map.of(), List.of(), false);

    private final Map<Key, Object> values;
    private final List<Provider> providers;
    private final boolean complete;

    /** The parameterized types that have been requested for each key. One value can't satisfy more than one of them. */
    private final Map<Key, Map<String, Requirement<?>>> generic;

    private final Map<ActorConstructor, Provisions> byConstructor = new ConcurrentHashMap<>();

    /** The providers' results for each requirement, which {@link #isShared} needs. */
    private final Map<Requirement<?>, Results> results = new ConcurrentHashMap<>();

    /** {@code value} is the same for all results so far, unless they vary. It is null if no provider has one. */
    private record Results(@Nullable Object value, boolean hasRepeated, boolean varies) {
        Results followedBy(Results next) {
            return !varies && isSame(next.value) ? new Results(value, true, false) : new Results(null, false, true);
        }

        /** Two new instances of a mutable class may be equal, so only simple values are compared by their content. */
        @SuppressWarnings("ReferenceEquality")
        private boolean isSame(@Nullable Object other) {
            boolean isSimple = value instanceof String
                    || value instanceof Number
                    || value instanceof Boolean
                    || value instanceof Duration;
            return isSimple ? Objects.equals(value, other) : value == other;
        }
    }

    private record Key(Class<?> type, String name) {
        static Key of(Requirement<?> requirement) {
            return new Key(requirement.rawType(), requirement.name());
        }

        @Override
        public String toString() {
            return type.getSimpleName() + (name.isEmpty() ? "" : " \"" + name + "\"");
        }
    }

    private Provisions(Map<Key, Object> values, List<Provider> providers, boolean complete) {
        this(values, providers, complete, new ConcurrentHashMap<>());
    }

    private Provisions(
            Map<Key, Object> values,
            List<Provider> providers,
            boolean complete,
            Map<Key, Map<String, Requirement<?>>> generic) {
        this.generic = generic;
        this.values = values;
        this.providers = providers;
        this.complete = complete;
    }

    /** Returns an empty set of bindings. */
    public static Provisions none() {
        return NONE;
    }

    /** Returns a copy that binds {@code value} to parameters of exactly this type, replacing any earlier binding. */
    public <T> Provisions with(Class<T> type, T value) {
        return with(type, "", value);
    }

    /**
     * Returns a copy that binds {@code value} to parameters of exactly this type that are annotated with
     * {@code @Provided(name)}, replacing any earlier binding.
     */
    public <T> Provisions with(Class<T> type, String name, T value) {
        var boxed = Requirement.boxed(Objects.requireNonNull(type, "type"));
        Objects.requireNonNull(name, "name");
        if (!boxed.isInstance(Objects.requireNonNull(value, "value"))) {
            throw new IllegalArgumentException("value must be an instance of " + type.getName() + ", but was a "
                    + value.getClass().getName());
        }
        var copy = new LinkedHashMap<>(values);
        copy.put(new Key(boxed, name), value);
        return new Provisions(copy, providers, complete);
    }

    /** Returns a copy with another provider, which is consulted after the bound values and all earlier providers. */
    public Provisions with(Provider provider) {
        var copy = new ArrayList<>(providers);
        copy.add(Objects.requireNonNull(provider, "provider"));
        return new Provisions(values, List.copyOf(copy), complete);
    }

    /**
     * Returns a copy that makes startup fail if any actor class has a missing dependency. See
     * {@link ActorSystem.Builder#requireProvided}.
     */
    public Provisions required() {
        return new Provisions(values, providers, true);
    }

    /**
     * Returns the bindings for the parameters of one constructor. See {@link Provider#forConstructor}. For use by the
     * runtime.
     *
     * @hidden
     */
    public Provisions forConstructor(ActorConstructor constructor) {
        Objects.requireNonNull(constructor, "constructor");
        if (providers.isEmpty()) {
            return this;
        }
        var known = byConstructor.get(constructor);
        if (known != null) {
            return known;
        }
        var narrowed =
                providers.stream().map(each -> each.forConstructor(constructor)).toList();
        return byConstructor.computeIfAbsent(constructor, _ -> new Provisions(values, narrowed, complete, generic));
    }

    /**
     * Returns the unnamed value that is bound to this type, without consulting providers. For use by the runtime.
     *
     * @hidden
     */
    public <T> Optional<T> bound(Class<T> type) {
        return Optional.ofNullable(values.get(new Key(Objects.requireNonNull(type, "type"), "")))
                .map(type::cast);
    }

    /**
     * Returns whether a missing dependency makes startup fail. For use by the runtime.
     *
     * @hidden
     */
    public boolean isRequired() {
        return complete;
    }

    /**
     * Returns whether there are no values and no providers. For use by the runtime.
     *
     * @hidden
     */
    public boolean isEmpty() {
        return values.isEmpty() && providers.isEmpty();
    }

    /**
     * Returns a mandatory dependency. For generated code.
     *
     * @throws IllegalStateException if the dependency is missing or ambiguous, or a provider returns the wrong type
     */
    public <T> T get(Requirement<T> requirement) {
        return find(requirement).orElseThrow(() -> new IllegalStateException(missing(requirement)));
    }

    /** Like {@link #find}, but returns null if the dependency is missing. For generated code. */
    public <T> @Nullable T getOrNull(Requirement<T> requirement) {
        return find(requirement).orElse(null);
    }

    /**
     * Returns a dependency, or an empty optional if it is missing. For generated code.
     *
     * @throws IllegalStateException if a provider returns the wrong type, or if one value is requested with different
     *     type arguments
     */
    public <T> Optional<T> find(Requirement<T> requirement) {
        var type = Objects.requireNonNull(requirement, "requirement").rawType();
        var value = values.get(Key.of(requirement));
        if (value != null) {
            ambiguity(requirement).ifPresent(problem -> {
                throw new IllegalStateException(problem);
            });
            return Optional.of(type.cast(value));
        }
        for (var each : providers) {
            var provided = each.provide(requirement);
            if (provided != null) {
                if (!type.isInstance(provided)) {
                    throw new IllegalStateException(requirement + ", and " + each + " provides a "
                            + provided.getClass().getName());
                }
                recordResult(requirement, provided);
                return Optional.of(type.cast(provided));
            }
        }
        if (!providers.isEmpty()) {
            recordResult(requirement, null);
        }
        return Optional.empty();
    }

    private void recordResult(Requirement<?> requirement, @Nullable Object provided) {
        results.merge(requirement, new Results(provided, false, false), Results::followedBy);
    }

    /**
     * Returns whether a dependency is the same for all instances, which a provider shows by returning it twice. For use
     * by the runtime.
     *
     * @hidden
     */
    public boolean isShared(Requirement<?> requirement) {
        var provided = results.get(Objects.requireNonNull(requirement, "requirement"));
        return values.containsKey(Key.of(requirement))
                || providers.isEmpty()
                || (provided != null && provided.hasRepeated());
    }

    /**
     * Returns the value of a dependency without consulting providers again, or an empty optional if they have returned none or
     * different ones. For use by the runtime.
     *
     * @hidden
     */
    public Optional<Object> peek(Requirement<?> requirement) {
        return Optional.ofNullable(values.get(Key.of(Objects.requireNonNull(requirement, "requirement"))))
                .or(() -> Optional.ofNullable(results.get(requirement)).map(Results::value));
    }

    /**
     * Explains why a requirement can't be satisfied and how to fix that. Returns an empty optional if no problem can be
     * detected without instantiating the actor. For use by the runtime.
     *
     * @hidden
     */
    public Optional<String> flaw(Requirement<?> requirement) {
        if (values.containsKey(Key.of(Objects.requireNonNull(requirement, "requirement")))) {
            return ambiguity(requirement);
        }
        return requirement.optional() || providers.stream().anyMatch(each -> each.has(requirement))
                ? Optional.empty()
                : Optional.of(missing(requirement));
    }

    private Optional<String> ambiguity(Requirement<?> requirement) {
        if (!(requirement.type() instanceof ParameterizedType)) {
            return Optional.empty();
        }
        var key = Key.of(requirement);
        var all = generic.computeIfAbsent(key, _ -> new ConcurrentSkipListMap<>());
        all.putIfAbsent(requirement.type().getTypeName(), requirement);
        return all.size() == 1
                ? Optional.empty()
                : Optional.of(all.values().stream().map(Requirement::toString).collect(Collectors.joining(", and "))
                        + ", but one " + key + " is provided for all of them: give each a name, as with provide("
                        + key.type().getSimpleName() + ".class, \"name\", ...) and @Provided(\"name\")");
    }

    private String missing(Requirement<?> requirement) {
        var type = requirement.rawType();
        var candidates = values.keySet().stream()
                .filter(each -> type.isAssignableFrom(each.type()))
                .map(Key::toString)
                .toList();
        var advice = providers.stream()
                .flatMap(each -> each.explainMissing(requirement).stream())
                .findFirst()
                .map(reason -> ", but " + reason)
                .orElseGet(() -> ", and this system has none: build it with provide(" + type.getSimpleName()
                        + ".class, " + (requirement.name().isEmpty() ? "" : "\"" + requirement.name() + "\", ")
                        + "...)");
        return requirement
                + advice
                + (candidates.isEmpty() ? "" : "; matching values are provided as " + String.join(", ", candidates));
    }

    @Override
    public String toString() {
        return "provisions " + values.keySet() + (providers.isEmpty() ? "" : " and " + providers);
    }
}
