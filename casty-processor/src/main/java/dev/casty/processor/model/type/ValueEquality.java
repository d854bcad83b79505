package dev.casty.processor.model.type;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.TypeShape.Array;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Primitive;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Singleton;
import dev.casty.processor.model.type.TypeShape.Sum;
import java.util.HashSet;
import java.util.Set;

/** Decides whether {@code Objects.deepEquals} compares the values of a type by their contents. */
final class ValueEquality {
    private final TypeTable types;
    private final Set<TypeName> seen = new HashSet<>();

    private ValueEquality(TypeTable types) {
        this.types = types;
    }

    static boolean isComparable(TypeTable types, TypeName type) {
        return types.shape(type) instanceof Array(var component)
                ? isComparable(types, component)
                : new ValueEquality(types).hasEquals(type);
    }

    private boolean hasEquals(TypeName type) {
        if (!seen.add(type)) {
            return true;
        }
        return switch (types.shape(type)) {
            case Primitive _ -> true;
            case Enumeration _ -> true;
            case Singleton _ -> true;
            case Product(var components) -> components.stream().allMatch(each -> hasEquals(each.type()));
            case Sum sum -> sum.isAbstract() && sum.alternatives().stream().allMatch(each -> hasEquals(each.type()));
            case Plain plain -> hasEquals(plain) && plain.arguments().stream().allMatch(this::hasEquals);
            default -> false;
        };
    }

    /** Queues, and collections that may be queues, are compared by identity. */
    private static boolean hasEquals(Plain plain) {
        return JdkTypes.hasCodec(plain.name()) && !plain.name().simpleName().matches(".*(Collection|Queue|Deque)");
    }
}
