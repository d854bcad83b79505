package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Type.Enumeration;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Part;
import dev.casty.tests.deployments.Type.Product;
import dev.casty.tests.deployments.Type.Scalar;
import dev.casty.tests.deployments.Type.Shape;
import dev.casty.tests.deployments.Type.Sum;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One release of a generated actor. The same seed gives the same program, which {@link Change}s then edit. */
final class Program {
    private static final int MAX_DEPTH = 2;

    final String name;
    final List<Part> fields = new ArrayList<>();
    final Map<Carrier, Type> carriers = new EnumMap<>(Carrier.class);

    /** The records, sealed types and enums. */
    final List<Type> declared = new ArrayList<>();

    /** The names of the parts with that annotation. */
    final Set<String> sensitive = new HashSet<>();

    final Set<String> required = new HashSet<>();

    /** The stored names of the parts, types and constants that have another name in the source. */
    final Set<String> renamed = new HashSet<>();

    /** The names of the dropped parts, each with the name of the type or actor that had it. */
    final Map<String, String> dropped = new HashMap<>();

    @Nullable
    Migration migration;

    private final SplittableRandom random;

    /** The types that further parts may use. They are complete, so no type is recursive. */
    private final List<Type> reusable = new ArrayList<>();

    private int names;

    /** Moves a field to one with another name. A number is also multiplied by 100. */
    record Migration(Part field, boolean hasRevert) {
        boolean scales() {
            return field.type() == Scalar.INT || field.type() == Scalar.LONG;
        }
    }

    Program(long seed) {
        name = "Actor" + Long.toUnsignedString(seed);
        random = new SplittableRandom(seed).split();
        fields.add(part(new Many(oneOf(List.of(Shape.LIST, Shape.SET, Shape.MAP)), composite(1))));
        for (int left = 2 + random.nextInt(3); left > 0; left--) {
            fields.add(part(type(0)));
        }
        for (var each : Carrier.values()) {
            if (oneIn(3)) {
                carriers.put(each, each == Carrier.EVENT && oneIn(2) ? sum(1) : product(1));
            }
        }
        if (oneIn(8)) {
            migration = new Migration(oneOf(fields), !oneIn(3));
        }
    }

    boolean oneIn(int calls) {
        return random.nextInt(calls) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String newName(String prefix) {
        return prefix + ++names;
    }

    /** Returns a part with a new name, which may be sensitive. */
    Part part(Type type) {
        var part = new Part(newName("part"), type);
        if (oneIn(type == Scalar.TEXT ? 3 : 12)) {
            sensitive.add(part.name());
        }
        return part;
    }

    Type type(int depth) {
        return switch (depth >= MAX_DEPTH ? 0 : random.nextInt(4)) {
            case 0, 1 -> leaf();
            case 2 -> composite(depth + 1);
            default ->
                new Many(
                        oneOf(List.of(Shape.LIST, Shape.LIST, Shape.MAP, Shape.OPTIONAL)),
                        oneIn(3) ? leaf() : composite(depth + 1));
        };
    }

    private Type leaf() {
        return oneIn(8)
                ? declare(new Enumeration(newName("Choice"), new ArrayList<>(List.of(newName("C"), newName("C")))))
                : oneOf(List.of(Scalar.INT, Scalar.LONG, Scalar.TEXT, Scalar.TEXT));
    }

    private Type composite(int depth) {
        if (!reusable.isEmpty() && oneIn(4)) {
            return oneOf(reusable);
        }
        Type type = oneIn(3) ? sum(depth) : product(depth);
        reusable.add(type);
        return type;
    }

    /** Keeps the types of added parts from containing their own holder. */
    void endReuse() {
        reusable.clear();
    }

    private Sum sum(int depth) {
        return declare(new Sum(newName("Union"), new ArrayList<>(List.of(product(depth), product(MAX_DEPTH)))));
    }

    Product product(int depth) {
        var parts = new ArrayList<>(List.of(new Part(newName("id"), Scalar.LONG)));
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            parts.add(part(type(depth)));
        }
        return declare(new Product(newName("Data"), parts));
    }

    private <T extends Type> T declare(T type) {
        declared.add(type);
        return type;
    }

    <T extends Type> List<T> declared(Class<T> kind) {
        return declared.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the fields and all components. */
    Stream<Part> parts() {
        return Stream.concat(fields.stream(), declared(Product.class).stream().flatMap(each -> each.parts().stream()));
    }

    /** Returns the records that a value of a type may be or contain. */
    static Stream<Product> productsIn(Type type) {
        return switch (type) {
            case Many many -> productsIn(many.element());
            case Sum sum -> sum.subtypes().stream().flatMap(Program::productsIn);
            case Product product ->
                Stream.concat(Stream.of(product), product.parts().stream().flatMap(each -> productsIn(each.type())));
            default -> Stream.empty();
        };
    }

    boolean migrates(String field) {
        return migration != null && migration.field().name().equals(field);
    }

    /** Returns the factor between a field's value in the actor and in the model. */
    int scaleOf(String field) {
        return migration != null && migrates(field) && migration.scales() ? 100 : 1;
    }

    String javaName(String stored) {
        return migrates(stored) ? stored + "V2" : renamed.contains(stored) ? stored + "New" : stored;
    }
}
