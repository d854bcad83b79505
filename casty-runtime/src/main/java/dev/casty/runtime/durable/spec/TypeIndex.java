package dev.casty.runtime.durable.spec;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.failure.ExceptionTypes;
import dev.casty.runtime.durable.effects.limit.grant.LimiterType;
import dev.casty.runtime.durable.schedule.ScheduleActorType;
import dev.casty.spi.ActorType;
import dev.casty.spi.ActorTypes;
import dev.casty.spi.KeyType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A registry of all actor types in the application, by the stable names that identify them in serialized form. Types
 * are found through their {@linkplain ActorListings listings}.
 */
public final class TypeIndex {
    private final Map<String, ActorType<?, ?>> byName = new ConcurrentHashMap<>();

    /** The error message for each name that several classes share. */
    private final Map<String, String> ambiguous = new ConcurrentSkipListMap<>();

    private final ActorListings listings;
    private final List<KeyType<?>> keys = new CopyOnWriteArrayList<>();

    private volatile @Nullable Exceptions exceptions;

    /** The exceptions of the first {@code actors} types that were found. */
    private record Exceptions(int actors, ExceptionTypes types) {}

    private TypeIndex(Set<ClassLoader> loaders) {
        listings = new ActorListings(loaders, provided(loaders));
        listings.all().forEach(this::add);
    }

    /**
     * Checks the listings of all actors, without loading the classes that are current.
     *
     * @throws IllegalStateException if another version of Casty has generated some of them
     */
    public static void requireCurrentCode() {
        new ActorListings(loaders(), List.of()).requireCurrent();
    }

    /**
     * Builds the index from the class path. This is slow, because it loads classes.
     *
     * @throws IllegalStateException like {@link #requireCurrentCode}
     */
    public static TypeIndex load() {
        return new TypeIndex(loaders());
    }

    /**
     * Like {@link #load}, for a system that was started with the given context class loader. The first use may be on a thread that
     * can't see the application, such as a server's.
     */
    public static TypeIndex load(@Nullable ClassLoader atStart) {
        var own = TypeIndex.class.getClassLoader();
        var context = Thread.currentThread().getContextClassLoader();
        boolean isApplication = atStart != null && atStart != own && isAncestor(own, atStart);
        return atStart != null && isApplication && (context == null || !isAncestor(atStart, context))
                ? new TypeIndex(Set.of(atStart))
                : load();
    }

    /**
     * Returns a supplier of the types that have schedules, which loads no class if there are none. It uses the class
     * loaders that the current thread has now.
     */
    public static Supplier<List<ActorType<?, ?>>> withSchedules() {
        var loaders = loaders();
        return () -> ActorListings.anyHasSchedules(loaders)
                ? new ActorListings(loaders, provided(loaders)).withSchedules()
                : List.of();
    }

    /** Returns the types that depend on injected values or on a kind of storage. Loads no class if there are none. */
    static List<ActorType<?, ?>> withDependencies() {
        var loaders = loaders();
        return ActorListings.anyHasDependencies(loaders)
                ? new ActorListings(loaders, provided(loaders)).withDependencies()
                : List.of();
    }

    /**
     * Returns the class loaders that can see the application's actors, omitting a loader to which the other delegates.
     * When a tool such as Spring Boot's DevTools reloads the application, the parent loader would add stale classes.
     */
    private static Set<ClassLoader> loaders() {
        var own = TypeIndex.class.getClassLoader();
        var context = Thread.currentThread().getContextClassLoader();
        if (context == null || isAncestor(context, own)) {
            return Set.of(own);
        }
        return isAncestor(own, context) ? Set.of(context) : new LinkedHashSet<>(List.of(context, own));
    }

    private static boolean isAncestor(ClassLoader upper, ClassLoader lower) {
        for (ClassLoader each = lower; each != null; each = each.getParent()) {
            if (each == upper) {
                return true;
            }
        }
        return false;
    }

    private static List<ActorTypes> provided(Set<ClassLoader> loaders) {
        return loaders.stream().flatMap(each -> provided(each).stream()).toList();
    }

    /** Skips providers that no longer exist, so that the others are still found. */
    private static List<ActorTypes> provided(ClassLoader loader) {
        var found = new ArrayList<ActorTypes>();
        var services = ServiceLoader.load(ActorTypes.class, loader).iterator();
        while (true) {
            try {
                if (!services.hasNext()) {
                    return found;
                }
                found.add(services.next());
            } catch (ServiceConfigurationError missing) {
                LoggerFactory.getLogger(TypeIndex.class)
                        .warn(
                                "Skipping a list of actors that can't be read: {}."
                                        + " Its actors can't be created from stored or remote specs. Rebuild the "
                                        + "application from scratch",
                                missing.getMessage());
            }
        }
    }

    private void add(ActorType<?, ?> type) {
        var name = type.stableName();
        var other = byName.putIfAbsent(name, type);
        var key = type.key();
        if (other == null && key != null) {
            keys.add(key);
        }
        if (other != null && other.actorClass() != type.actorClass()) {
            ambiguous.putIfAbsent(
                    name,
                    "the actor classes " + other.actorClass().getName() + " and "
                            + type.actorClass().getName() + " are both called \"" + name
                            + "\" in serialized form: give one of them another name with @StableName, or remove the"
                            + " unused class from the application");
        }
    }

    /**
     * Checks that no two classes share a stable name.
     *
     * @throws IllegalStateException if two do; the message names them
     */
    public void requireUniqueNames() {
        ambiguous.values().stream().findFirst().ifPresent(problem -> {
            throw new IllegalStateException(problem);
        });
    }

    /**
     * Returns the type with this stable name.
     *
     * @throws CodecException if there is no such type, or more than one
     */
    public ActorType<?, ?> require(String stableName) {
        if (stableName.equals(LimiterType.INSTANCE.stableName())) {
            add(LimiterType.INSTANCE); // not listed, so that an application without limits doesn't see it
        } else if (stableName.equals(ScheduleActorType.INSTANCE.stableName())) {
            add(ScheduleActorType.INSTANCE);
        } else if (!byName.containsKey(stableName)) {
            listings.named(stableName).stream()
                    .filter(each -> each.stableName().equals(stableName))
                    .forEach(this::add);
        }
        var problem = ambiguous.get(stableName);
        if (problem != null) {
            throw new CodecException(problem);
        }
        var type = byName.get(stableName);
        if (type == null) {
            throw new CodecException(listings.explainMissing(stableName));
        }
        return type;
    }

    /** Returns the number of types found so far. */
    public int size() {
        return byName.size();
    }

    /** Returns the types found so far, by stable name. */
    public Map<String, ActorType<?, ?>> all() {
        return Map.copyOf(byName);
    }

    /** Returns the stable names of the types found so far, without Casty's own. */
    public List<String> applicationClasses() {
        return byName.keySet().stream()
                .filter(each -> !each.matches("casty\\.[A-Z]\\w*"))
                .sorted()
                .toList();
    }

    /** Returns the durable and the keyed ones of the {@link #applicationClasses}. Two applications have none in common. */
    public List<String> identifyingClasses() {
        return applicationClasses().stream()
                .filter(each -> isDurableOrKeyed(byName.get(each)))
                .toList();
    }

    private static boolean isDurableOrKeyed(@Nullable ActorType<?, ?> type) {
        return type != null && (type.durable() || type.key() != null);
    }

    /** Returns the standard exceptions, and those that the types found so far can serialize. */
    public ExceptionTypes exceptions() {
        var known = exceptions;
        int size = size();
        if (known == null || known.actors() != size) {
            // Sorted, so that all nodes choose the same codec if an exception has several.
            var declared = new TreeMap<>(byName)
                    .values().stream()
                            .flatMap(each -> each.codecs().exceptions().stream())
                            .toList();
            known = new Exceptions(size, ExceptionTypes.STANDARD.with(declared));
            exceptions = known;
        }
        return known.types();
    }

    /** Returns the keys of the {@code @Keyed} types found so far. */
    public List<KeyType<?>> keys() {
        return Collections.unmodifiableList(keys);
    }
}
