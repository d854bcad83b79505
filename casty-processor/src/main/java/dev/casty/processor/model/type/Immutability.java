package dev.casty.processor.model.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.KotlinType.Property;
import dev.casty.processor.model.type.TypeShape.AnyReference;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Primitive;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Reference;
import dev.casty.processor.model.type.TypeShape.Singleton;
import dev.casty.processor.model.type.TypeShape.Sum;
import dev.casty.processor.model.type.TypeShape.TypedRecipient;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a type is deeply immutable, so that a field of that type changes only by assignment. Immutable types
 * are primitives, JDK value types, enums, refs, {@code Recipient} and {@code ReplyTo}, and records, sealed types and
 * {@code Optional}s of these.
 *
 * <p>Refs don't qualify as keys of tracked collections. A ref is serialized as an address, which a stopped actor shares
 * with its successor at the same path, so replaying the removal of one would remove the other.
 */
public final class Immutability {
    private final TypeTable types;
    private final boolean withRefs;
    private final Set<String> collections;
    private final Set<TypeName> seen = new LinkedHashSet<>();

    private Immutability(TypeTable types, boolean withRefs, String... collections) {
        this.collections = Set.of(collections);
        this.types = types;
        this.withRefs = withRefs;
    }

    public static boolean isImmutable(TypeTable types, TypeName type) {
        return new Immutability(types, true).holds(type);
    }

    /** Returns whether values are immutable and distinct values have distinct encodings. */
    public static boolean isKey(TypeTable types, TypeName type) {
        return new Immutability(types, false).holds(type);
    }

    /** Like {@link #isKey}, for values whose lists are immutable at run time. Equal sets may differ in their encoding. */
    public static boolean mayBeKey(TypeTable types, TypeName type) {
        return new Immutability(types, false, "List").holds(type);
    }

    /** Returns whether a value is immutable if the collections in it are, which only shows at run time. */
    public static boolean mayBeImmutable(TypeTable types, TypeName type, boolean withRefs) {
        return withCollections(types, withRefs).holds(type);
    }

    /** Returns the records in a type that {@link #mayBeImmutable} whose accessors lead to a collection. */
    public static Stream<TypeName> recordsWithCollections(TypeTable types, TypeName type) {
        var check = withCollections(types, true);
        check.holds(type);
        return check.seen.stream()
                .filter(each -> types.shape(each) instanceof Product
                        && types.dataClass(each).isEmpty()
                        && !isImmutable(types, each));
    }

    private static Immutability withCollections(TypeTable types, boolean withRefs) {
        return new Immutability(types, withRefs, "List", "Set", "Map", "Collection", "SequencedCollection");
    }

    /** A recursive type is immutable if the rest of it is. */
    private boolean holds(TypeName type) {
        if (!seen.add(type)) {
            return true;
        }
        return switch (types.shape(type)) {
            case Primitive _ -> true;
            case Enumeration _ -> true;
            case Singleton _ -> true;
            case Product(var components) ->
                components.stream().allMatch(each -> holds(each.type()))
                        && types.dataClass(type).map(this::holds).orElse(true);
            case Sum(var alternatives, var _) -> alternatives.stream().allMatch(each -> holds(each.type()));
            case Plain plain ->
                isValue(plain.name()) && plain.arguments().stream().allMatch(this::holds);
            case Reference _ -> withRefs;
            case AnyReference _ -> withRefs;
            case TypedRecipient _ -> withRefs;
            default -> false;
        };
    }

    /** A verified property is not serialized, but a change to it must still cause the write that verifies it. */
    private boolean holds(DataClass data) {
        return data.properties().stream().noneMatch(Property::isMutable)
                && data.derived().stream()
                        .allMatch(each -> !each.isVerified(types)
                                || (collections.isEmpty() ? holds(each.type()) : isImmutable(types, each.type())));
    }

    private boolean isValue(ClassName name) {
        return JdkTypes.isValue(name)
                || JdkTypes.isOptional(name)
                || (JdkTypes.isCollection(name) && collections.contains(name.simpleName()));
    }
}
