package dev.casty.tests.deployments;

import java.util.List;

/** A type in a generated program. A {@link Change} edits its lists. Every name is unique within its program. */
sealed interface Type {
    enum Scalar implements Type {
        INT,
        LONG,
        TEXT
    }

    enum Shape {
        LIST,
        SET,
        MAP,
        OPTIONAL
    }

    /** A collection or an optional. The keys of a map are strings. */
    record Many(Shape shape, Type element) implements Type {}

    /** A record. Its first part is a number that distinguishes its values, and that no change affects. */
    record Product(String name, List<Part> parts) implements Type {}

    /** A sealed interface. */
    record Sum(String name, List<Product> subtypes) implements Type {
        Product subtype(String stored) {
            return subtypes.stream()
                    .filter(each -> each.name().equals(stored))
                    .findFirst()
                    .orElseThrow();
        }
    }

    record Enumeration(String name, List<String> constants) implements Type {}

    /** A field or a component, with the name under which it was first stored. */
    record Part(String name, Type type) {}

    /** Returns the record that a value of this record or sealed type has. */
    default Product productOf(Value value) {
        return this instanceof Sum sum ? sum.subtype(value.text()) : (Product) this;
    }
}
