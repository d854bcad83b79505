package dev.casty.processor.model.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KotlinType.Unsupported;
import dev.casty.processor.model.type.TypeShape.AnyReference;
import dev.casty.processor.model.type.TypeShape.Array;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Hidden;
import dev.casty.processor.model.type.TypeShape.Opaque;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Primitive;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Reference;
import dev.casty.processor.model.type.TypeShape.Singleton;
import dev.casty.processor.model.type.TypeShape.Sum;
import dev.casty.processor.model.type.TypeShape.TypedRecipient;
import dev.casty.processor.model.type.TypeShape.Unknown;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks whether a type can be serialized. Supported types are primitives, JDK value types and enums, and records,
 * sealed types, arrays and JDK containers that consist of supported types. Types may be recursive.
 *
 * <p>The reasons that it reports also appear in generated code and in the descriptions in {@code META-INF/casty}.
 *
 * @param formatter formats the type names in problem descriptions
 */
public record SerializabilityCheck(TypeTable types, TypeFormatter formatter) {
    private static final List<String> ANOTHER_TYPE = List.of(
            "make it a record of serializable types: primitives, String, enums, records, sealed",
            "types of these, collections, java.time types, refs");

    /** Returns the problems that prevent serializing {@code type}. Their paths start with {@code root}. */
    public List<SerializationProblem> problems(String root, TypeName type) {
        var walk = new Walk();
        walk.visit(type, new Step(root, root));
        return walk.found;
    }

    public boolean isSerializable(TypeName type) {
        return problems("", type).isEmpty();
    }

    /** Returns the types that are serialized as part of {@code type}; none if it can't be serialized. */
    public Set<TypeName> serializedTypes(TypeName type) {
        var walk = new Walk();
        walk.visit(type, new Step("", ""));
        return walk.found.isEmpty() ? walk.seen : Set.of();
    }

    /**
     * A position in the traversal.
     *
     * @param path the path from the root
     * @param culprit the last field or component on the path
     */
    private record Step(String path, String culprit) {
        Step into(String label) {
            return new Step(path + " -> " + label, culprit);
        }

        Step component(String label) {
            return new Step(path + " -> " + label, label);
        }
    }

    /** One traversal of a type and everything it contains. It tracks visited types because types may be recursive. */
    private final class Walk {
        private final List<SerializationProblem> found = new ArrayList<>();
        private final Set<TypeName> seen = new LinkedHashSet<>();

        void visit(TypeName type, Step step) {
            if (type instanceof WildcardTypeName wildcard && isBounded(wildcard)) {
                visit(wildcard.upperBounds().get(0), step);
            } else if (seen.add(type)) {
                if (types.kotlinType(type).orElse(null) instanceof Unsupported problem) {
                    reject(problem, formatter.label(TypeNames.erased(type)), step);
                } else {
                    visit(types.shape(type), type, step);
                }
            }
        }

        private void reject(Unsupported problem, String holder, Step step) {
            var subject = problem.property().isEmpty() ? holder : holder + "." + problem.property();
            reject(step.component(subject), subject + " " + problem.reason(), List.of(problem.help()));
        }

        private boolean isBounded(WildcardTypeName wildcard) {
            return !wildcard.upperBounds().get(0).equals(ClassName.OBJECT);
        }

        private void visit(TypeShape shape, TypeName type, Step step) {
            var label = formatter.label(type);
            switch (shape) {
                case Primitive _ -> {}
                case Enumeration(var constants) ->
                    checkNames(label, constants, each -> new SerializedName(each.name(), each.stableName()), step);
                case Custom(var codec, var _, var problem) -> {
                    if (!problem.isEmpty()) {
                        reject(
                                step.into(label),
                                formatter.label(codec) + " cannot be used for " + label + ": " + problem);
                    }
                }
                case Hidden(var isPrivate) ->
                    reject(
                            step.into(label),
                            label + " cannot be seen from the package "
                                    + formatter.scope().packageName(),
                            List.of((isPrivate ? "remove private" : "make it public")
                                    + ", so that generated code can access " + label));
                case Singleton _ -> {}
                case Reference _ -> {}
                case AnyReference _ -> {}
                case TypedRecipient(var _, var messages) ->
                    messages.forEach(each -> visit(each.type(), step.into(label)));
                case Unknown _ -> {}
                case Array(var component) -> visit(component, step.into(label));
                case Product(var components) -> {
                    var holder = formatter.label(TypeNames.erased(type));
                    checkNames(holder, components, each -> new SerializedName(each.name(), each.stableName()), step);
                    components.forEach(each -> visit(each.type(), step.component(holder + "." + each.name())));
                }
                case Sum(var alternatives, var isAbstract) -> {
                    if (!isAbstract) {
                        reject(step.into(label), label + " is a sealed class with instances of its own, and no record");
                    }
                    checkNames(
                            label,
                            alternatives,
                            each -> new SerializedName(formatter.label(each.type()), each.stableName()),
                            step);
                    alternatives.forEach(each -> visit(each.type(), step.into(label)));
                }
                case Plain plain -> visit(plain, label, step);
                case Opaque _ -> reject(step.into(label), label + " does not say what it is");
            }
        }

        private void visit(Plain plain, String label, Step step) {
            if (JdkTypes.isValue(plain.name())) {
                return;
            }
            if (plain.name().simpleName().equals("NonExistentClass")) {
                reject(
                        step.into(label),
                        "kapt cannot resolve a type; generated types need kapt's option correctErrorTypes",
                        List.of("set correctErrorTypes to true, and declare the property's type explicitly"));
            } else if (!JdkTypes.isContainer(plain.name())) {
                reject(step.into(label), label + " has no encoding", anotherTypeOrCodec(plain.name()));
            } else if (plain.arguments().isEmpty()) {
                reject(step.into(label), label + " does not say what is in it");
            } else {
                plain.arguments().forEach(each -> visit(each, step.into(label)));
            }
        }

        private <P> void checkNames(String holder, List<P> parts, Function<P, SerializedName> name, Step step) {
            SerializedName.findProblem(parts.stream().map(name).toList())
                    .ifPresent(problem -> reject(step.component(holder), "in " + holder + " " + problem.reason()));
        }

        private List<String> anotherTypeOrCodec(ClassName type) {
            var name = type.simpleName();
            return List.of(
                    ANOTHER_TYPE.get(0),
                    ANOTHER_TYPE.get(1) + ";",
                    "or write a codec, and add @EncodedBy(" + name + "Codec.class) where " + name + " is used");
        }

        private void reject(Step step, String reason) {
            reject(step, reason, ANOTHER_TYPE);
        }

        private void reject(Step step, String reason, List<String> remedy) {
            found.add(new SerializationProblem(step.path(), step.culprit(), reason, remedy));
        }
    }
}
