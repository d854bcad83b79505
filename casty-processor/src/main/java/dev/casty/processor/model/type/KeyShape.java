package dev.casty.processor.model.type;

import com.palantir.javapoet.TypeName;
import java.util.List;
import java.util.stream.Stream;

/** How a value in the key of a {@code @Keyed} actor is written into its name. */
public sealed interface KeyShape {

    record Text() implements KeyShape {}

    /** A signed integer, boxed or not. */
    record Whole(TypeName primitive, int bits) implements KeyShape {}

    record Uuid() implements KeyShape {}

    record Choice(TypeName type, List<TypeShape.Constant> constants) implements KeyShape {}

    /** A record or a Kotlin data class, whose parts are written one after the other. */
    record Composite(TypeName type, List<Part> parts) implements KeyShape {}

    /** A type without a stable text form. */
    record Unsupported(TypeName type) implements KeyShape {}

    /**
     * A constructor parameter or a record component.
     *
     * @param path the names from the constructor parameter down to this part, such as {@code seat.row}
     * @param read the expression that evaluates to its value, such as {@code seat.row()}
     */
    record Part(String path, String read, KeyShape shape) {

        /** Returns the parts that appear in the name, in order. */
        public Stream<Part> leaves() {
            return shape instanceof Composite composite
                    ? composite.parts().stream().flatMap(Part::leaves)
                    : Stream.of(this);
        }
    }

    /** Returns the part for a constructor parameter. */
    static Part of(String name, TypeName type, TypeTable types) {
        return part(name, name, type, types, List.of());
    }

    private static Part part(String path, String read, TypeName type, TypeTable types, List<TypeName> enclosing) {
        var shape = switch (types.shape(type)) {
            case TypeShape.Enumeration(var constants) when !constants.isEmpty() -> new Choice(type, constants);
            case TypeShape.Product(var components)
            when !components.isEmpty() && !enclosing.contains(type) && isRebuiltByConstructor(type, types) -> {
                var outer = Stream.concat(enclosing.stream(), Stream.of(type)).toList();
                yield new Composite(
                        type,
                        components.stream()
                                .map(each -> part(
                                        path + "." + each.name(),
                                        read + "." + types.accessor(type, each),
                                        each.type(),
                                        types,
                                        outer))
                                .toList());
            }
            default -> scalar(type);
        };
        return new Part(path, read, shape);
    }

    private static boolean isRebuiltByConstructor(TypeName type, TypeTable types) {
        return types.kotlinType(type)
                .map(each -> each instanceof KotlinType.DataClass data
                        && data.parameters().equals(data.properties()))
                .orElse(true);
    }

    private static KeyShape scalar(TypeName type) {
        return switch (type.toString()) {
            case "java.lang.String" -> new Text();
            case "java.util.UUID" -> new Uuid();
            case "long", "java.lang.Long" -> new Whole(TypeName.LONG, Long.SIZE);
            case "int", "java.lang.Integer" -> new Whole(TypeName.INT, Integer.SIZE);
            case "short", "java.lang.Short" -> new Whole(TypeName.SHORT, Short.SIZE);
            case "byte", "java.lang.Byte" -> new Whole(TypeName.BYTE, Byte.SIZE);
            default -> new Unsupported(type);
        };
    }
}
