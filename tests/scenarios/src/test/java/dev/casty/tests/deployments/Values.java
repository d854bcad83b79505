package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Type.Enumeration;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Product;
import dev.casty.tests.deployments.Type.Scalar;
import dev.casty.tests.deployments.Type.Shape;
import dev.casty.tests.deployments.Type.Sum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Creates the values of one run. Each number and string is unique, so a dump shows which of them are stored. */
final class Values {
    /** Matches the strings, and nothing else in a dump. */
    static final Pattern STRING = Pattern.compile("text[0-9]+of[0-9]+z");

    private final long seed;
    private final SplittableRandom random;
    private int count;

    Values(long seed) {
        this.seed = seed;
        random = new SplittableRandom(~seed).split();
    }

    boolean oneIn(int calls) {
        return random.nextInt(calls) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Value create(Type type) {
        return switch (type) {
            case Scalar.INT -> Value.leaf(String.valueOf(++count));
            case Scalar.LONG -> Value.leaf(String.valueOf(++count + (oneIn(3) ? 1L << 40 : 0)));
            case Scalar.TEXT -> Value.leaf("text" + ++count + "of" + Long.toUnsignedString(seed) + "z");
            case Enumeration choice -> Value.leaf(oneOf(choice.constants()));
            case Sum sum -> create(oneOf(sum.subtypes()));
            case Many many -> {
                var value = appended(Value.NONE, many);
                yield many.shape() == Shape.OPTIONAL || oneIn(2) ? value : appended(value, many);
            }
            case Product product -> {
                var parts = new LinkedHashMap<String, Value>();
                product.parts().forEach(each -> parts.put(each.name(), create(each.type())));
                yield new Value(product.name(), parts);
            }
        };
    }

    Value appended(Value collection, Many type) {
        return appended(collection, type, create(type.element()));
    }

    Value appended(Value collection, Many type, Value element) {
        return new Value(type.shape() == Shape.MAP ? Value.ENTRIES : Value.ELEMENTS, collection.children())
                .with("key" + ++count, element);
    }

    /** Replaces everything that the type has. The other parts stay, because the handler doesn't mean to change them. */
    Value replaced(Value value, Type type) {
        if (value.children().isEmpty()) {
            return create(type);
        }
        var result = value;
        for (var each : typesOfChildren(value, type).entrySet()) {
            result = result.with(each.getKey(), replaced(value.child(each.getKey()), each.getValue()));
        }
        return result;
    }

    /** Changes one leaf, or appends to one collection. */
    Value modified(Value value, Type type) {
        if (value.children().isEmpty()) {
            return create(type);
        }
        if (type instanceof Many many && many.shape() != Shape.OPTIONAL && oneIn(4)) {
            return appended(value, many);
        }
        var child = oneOf(List.copyOf(typesOfChildren(value, type).entrySet()));
        return value.with(child.getKey(), modified(value.child(child.getKey()), child.getValue()));
    }

    private static Map<String, Type> typesOfChildren(Value value, Type type) {
        var types = new LinkedHashMap<String, Type>();
        if (type instanceof Many many) {
            value.children().keySet().forEach(each -> types.put(each, many.element()));
        } else {
            type.productOf(value).parts().forEach(each -> types.put(each.name(), each.type()));
        }
        return types;
    }
}
