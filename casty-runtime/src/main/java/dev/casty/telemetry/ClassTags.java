package dev.casty.telemetry;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names classes in metric tags, so that the metrics of different classes are never added together. A class is named
 * without its package, such as {@code Cart.Add}. Once two classes with the same such name have been seen, both are
 * named with their packages. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ClassTags {
    /** The full names of the classes that have been seen, by short name. */
    private final Map<String, Set<String>> seen = new ConcurrentHashMap<>();

    private final Map<String, ClassTags> scopes = new ConcurrentHashMap<>();

    /** Creates an instance that has seen no class. */
    public ClassTags() {}

    /** Notes a class. Returns true if that has changed the name of another class. */
    public boolean add(Class<?> type) {
        var namesakes = namesakesOf(type);
        return namesakes.add(type.getName()) && namesakes.size() > 1;
    }

    /** Notes a class, and returns its current name. */
    public String of(Class<?> type) {
        return of(type, shortName(type));
    }

    /** Like {@link #of(Class)}, for a class that has another name, such as the operation {@code Cart.add}. */
    public String of(Class<?> type, String name) {
        add(type);
        var full = type.getName();
        var packagePrefix = full.substring(0, full.lastIndexOf('.') + 1).replace('$', '.');
        return namesakesOf(type).size() > 1 ? packagePrefix + name : name;
    }

    /** Returns the names of an actor's messages and exceptions, which have to be unique only within its class. */
    public ClassTags within(Class<?> actor) {
        return scopes.computeIfAbsent(actor.getName(), _ -> new ClassTags());
    }

    private Set<String> namesakesOf(Class<?> type) {
        return seen.computeIfAbsent(shortName(type), _ -> ConcurrentHashMap.newKeySet());
    }

    private static String shortName(Class<?> type) {
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }
}
