package dev.casty.tests.evolution;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A collection or map type whose class and {@code final} modifier can change. A value is a list of the elements, or of
 * alternating keys and values.
 */
final class Container implements RandomType {
    static final List<String> LISTS = List.of("List", "ArrayList", "LinkedList");
    static final List<String> SETS = List.of("Set", "LinkedHashSet");
    static final List<String> MAPS = List.of("Map", "LinkedHashMap");

    /** An interface, followed by its order-preserving implementations. */
    private final List<String> types;

    private final List<RandomType> arguments;
    private String type;
    private boolean isFinal;

    Container(List<String> types, RandomGenerator random, RandomType... arguments) {
        this.types = types;
        this.arguments = List.of(arguments);
        type = RandomActorSource.oneOf(types, random);
    }

    private boolean isMap() {
        return arguments.size() == 2;
    }

    @Override
    public String name() {
        return type + arguments.stream().map(RandomType::boxed).collect(Collectors.joining(", ", "<", ">"));
    }

    /** Returns the modifier for an actor's field of this type. */
    String modifier() {
        return isFinal ? "final " : "";
    }

    @Override
    public Object random(RandomGenerator random) {
        var values = new ArrayList<Object>();
        // Map.of rejects duplicate keys.
        for (int left = random.nextInt(isMap() ? 2 : 4); left > 0; left--) {
            arguments.forEach(each -> values.add(each.random(random)));
        }
        return values;
    }

    @Override
    public String code(Object value) {
        return "new " + (type.equals(types.get(0)) ? types.get(1) : type) + "<>(" + contents(value) + ")";
    }

    private String contents(Object value) {
        var values = (List<?>) value;
        return IntStream.range(0, values.size())
                .mapToObj(i -> arguments.get(i % arguments.size()).code(values.get(i)))
                .collect(Collectors.joining(", ", isMap() ? "Map.of(" : "List.of(", ")"));
    }

    /** Returns a statement that assigns the value, adds its elements or removes the oldest element. */
    String edit(String field, Object value, int way) {
        var add = field + (isMap() ? ".putAll(" : ".addAll(") + contents(value) + ");";
        return switch (way) {
            case 0 -> isFinal ? field + ".clear(); " + add : field + " = " + code(value) + ";";
            case 1 ->
                "%1$s.removeAll(%1$s.stream().limit(1).toList());".formatted(field + (isMap() ? ".keySet()" : ""));
            default -> add;
        };
    }

    @Override
    public void change(RandomActorSource actor) {
        switch (actor.random().nextInt(3)) {
            case 0 -> type = RandomActorSource.oneOf(types, actor.random());
            case 1 -> isFinal = !isFinal;
            default -> RandomActorSource.oneOf(arguments, actor.random()).change(actor);
        }
    }

    @Override
    public void declare(Set<String> declarations) {
        arguments.forEach(each -> each.declare(declarations));
    }
}
