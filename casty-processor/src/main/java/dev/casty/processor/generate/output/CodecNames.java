package dev.casty.processor.generate.output;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import java.util.Locale;
import java.util.stream.Collectors;

/** Derives the identifiers and type arguments of generated codecs from the types that they serialize. */
public final class CodecNames {
    private CodecNames() {}

    /** Returns a class name such as {@code MapOfStringToListOfPoint}, {@code IntArray} or {@code Cart_Item}. */
    public static String of(TypeName declared) {
        var type = TypeNames.upperBound(declared);
        if (type instanceof ClassName name) {
            return String.join("_", name.simpleNames());
        }
        if (type instanceof ParameterizedTypeName generic) {
            return generic.typeArguments().stream()
                    .map(CodecNames::of)
                    .collect(Collectors.joining("To", of(generic.rawType()) + "Of", ""));
        }
        if (type instanceof ArrayTypeName array) {
            return of(array.componentType()) + "Array";
        }
        var text = type.toString();
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** {@code LinkedHashMap} becomes {@code LINKED_HASH_MAP}. */
    public static String constant(String name) {
        return name.replaceAll("(?<=\\p{Ll}|\\d)(?=\\p{Lu})", "_").toUpperCase(Locale.ROOT);
    }

    /** Returns a component's variable name. A capitalized name could shadow a class such as {@code BackgroundSnapshot}. */
    public static String variable(String component) {
        return Character.isUpperCase(component.codePointAt(0)) ? component + "_" : component;
    }

    /**
     * Returns the type argument of a type's codec: boxed, and with wildcards replaced by their
     * upper bounds. User-defined types keep their wildcards, because their parameters may be bounded:
     * {@code Amount<Object>} is invalid given {@code Amount<T extends Number>}.
     */
    public static TypeName plain(TypeName declared) {
        var type = TypeNames.upperBound(declared);
        if (type instanceof ParameterizedTypeName generic) {
            return ParameterizedTypeName.get(
                    generic.rawType(),
                    generic.typeArguments().stream()
                            .map(each -> isWithoutBounds(generic.rawType()) ? plain(each) : argument(each))
                            .toArray(TypeName[]::new));
        }
        if (type instanceof ArrayTypeName array) {
            var component = array.componentType();
            return ArrayTypeName.of(component.isPrimitive() ? component : plain(component));
        }
        return type.box();
    }

    private static boolean isWithoutBounds(ClassName type) {
        return JdkTypes.isContainer(type) || type.equals(RuntimeTypes.RECIPIENT) || type.equals(RuntimeTypes.REPLY_TO);
    }

    private static TypeName argument(TypeName type) {
        if (!(type instanceof WildcardTypeName wildcard)) {
            return plain(type);
        }
        return wildcard.lowerBounds().isEmpty()
                ? WildcardTypeName.subtypeOf(plain(wildcard.upperBounds().get(0)))
                : wildcard;
    }
}
