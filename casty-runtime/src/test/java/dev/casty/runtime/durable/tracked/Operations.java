package dev.casty.runtime.durable.tracked;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A table of ways to call each method of an interface, keyed by signature. */
final class Operations<T> {
    private final Class<? super T> type;
    private final Map<String, List<Operation<? super T>>> table = new LinkedHashMap<>();
    private final Set<String> reads = new TreeSet<>();

    Operations(Class<? super T> type) {
        this.type = type;
    }

    /** A call whose result is compared between two targets. */
    interface Operation<T> {
        Object call(T target, RandomArguments in);
    }

    /** Adds a way to call a mutating method. */
    Operations<T> edit(String signature, Operation<? super T> operation) {
        table.computeIfAbsent(signature, key -> new ArrayList<>()).add(operation);
        return this;
    }

    /** Adds a way to call a read-only method. */
    Operations<T> read(String signature, Operation<? super T> operation) {
        reads.add(signature);
        return edit(signature, operation);
    }

    /** Adds the calls of another table. */
    Operations<T> with(Operations<? super T> other) {
        other.table.forEach((signature, ways) -> ways.forEach(way -> edit(signature, way)));
        reads.addAll(other.reads);
        return this;
    }

    Operations<T> without(String... signatures) {
        table.keySet().removeAll(List.of(signatures));
        return this;
    }

    String chosen(RandomArguments in) {
        var signatures = List.copyOf(table.keySet());
        return signatures.get(in.random.nextInt(signatures.size()));
    }

    boolean isRead(String signature) {
        return reads.contains(signature);
    }

    Object call(String signature, T target, RandomArguments in) {
        var ways = table.get(signature);
        return ways.get(in.random.nextInt(ways.size())).call(target, in);
    }

    Object callAny(T target, RandomArguments in) {
        return call(chosen(in), target, in);
    }

    /** Returns the methods that the table does not cover. */
    Set<String> missing() {
        var signatures = Arrays.stream(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .map(Operations::signature)
                .collect(Collectors.toCollection(TreeSet::new));
        signatures.removeAll(table.keySet());
        return signatures;
    }

    private static String signature(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }
}
