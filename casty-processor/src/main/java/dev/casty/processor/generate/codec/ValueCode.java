package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.TypeShape.Plain;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Generates the expressions that serialize and deserialize one value, such as a record component or a field. */
public record ValueCode(CodecTable codecs) {
    /** The default values of the primitive types for which {@code 0} is not the right literal. */
    private static final Map<TypeName, String> EMPTY =
            Map.of(TypeName.BOOLEAN, "false", TypeName.FLOAT, "0f", TypeName.DOUBLE, "0d", TypeName.LONG, "0L");

    // out.packInt(value.x())
    // out.packNullable(value.corners(), Encoding.LIST_OF_POINT)
    public CodeBlock write(TypeName type, CodeBlock value) {
        return writeTo("out", type, value);
    }

    /** Like {@link #write}, with a different variable name for the packer. */
    public CodeBlock writeTo(String out, TypeName type, CodeBlock value) {
        return type.isPrimitive()
                ? CodeBlock.of("$L.pack$L($L)", out, packed(type), value)
                : CodeBlock.of("$L.packNullable($L, $L)", out, asPlain(type, value), codecs.codec(type));
    }

    // in.unpackInt()
    // in.unpackNullable(Encoding.LIST_OF_POINT)
    public CodeBlock read(TypeName type) {
        return readFrom("in", type);
    }

    /** Like {@link #read}, with a different variable name for the unpacker. */
    public CodeBlock readFrom(String in, TypeName type) {
        return type.isPrimitive()
                ? CodeBlock.of("$L.unpack$L()", in, CodecNames.of(type))
                : CodeBlock.of("$L.unpackNullable($L)", in, codecFor(type));
    }

    // Encoding.MAP_OF_STRING_TO_LIST_OF_POINT
    // MessageCodecs.withWildcards(Encoding.MAP_OF_STRING_TO_LIST_OF_POINT)
    private CodeBlock codecFor(TypeName type) {
        var codec = codecs.codec(type);
        return hasInnerWildcard(type)
                ? CodeBlock.of("$T.withWildcards($L)", RuntimeTypes.MESSAGE_CODECS, codec)
                : codec;
    }

    /** A {@code List<Point>} is assignable to {@code List<? extends Point>}, but not if both are type arguments. */
    private static boolean hasInnerWildcard(TypeName type) {
        return switch (type) {
            case ParameterizedTypeName generic ->
                generic.typeArguments().stream().map(TypeNames::upperBound).anyMatch(ValueCode::hasWildcard);
            case ArrayTypeName array -> hasInnerWildcard(array.componentType());
            default -> false;
        };
    }

    /** Casts a value with wildcards to its codec's type. This is safe because the codec only reads it. */
    public static CodeBlock asPlain(TypeName type, CodeBlock value) {
        return hasWildcard(type) ? CodeBlock.of("($T) ($T) $L", CodecNames.plain(type), Object.class, value) : value;
    }

    /** Casts a deserialized value back to a declared type with nested wildcards. */
    public static CodeBlock fromPlain(TypeName type, CodeBlock value) {
        return hasInnerWildcard(type) && !isPlainWithin(type)
                ? CodeBlock.of("($T) ($T) $L", type, Object.class, value)
                : value;
    }

    /** Returns whether the codec's type is assignable without a cast, as for {@code List<? extends Amount<?>>}. */
    private static boolean isPlainWithin(TypeName type) {
        return type instanceof ParameterizedTypeName generic
                && generic.typeArguments().stream()
                        .map(TypeNames::upperBound)
                        .allMatch(each -> each.equals(CodecNames.plain(each)));
    }

    /** Suppresses the unchecked warning in a method that applies {@link #asPlain} to these types. */
    public static void suppressCasts(MethodSpec.Builder method, Stream<TypeName> types) {
        if (types.anyMatch(ValueCode::hasWildcard)) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
    }

    /** Returns whether a type contains a wildcard at any depth. */
    static boolean hasWildcard(TypeName type) {
        return type.toString().contains("?");
    }

    /** Returns the default for a value that is missing because the data predates the component. */
    public CodeBlock missing(TypeName type) {
        if (type.isPrimitive()) {
            return CodeBlock.of(EMPTY.getOrDefault(type, "0"));
        }
        return codecs.types().shape(type) instanceof Plain plain
                        && plain.name().canonicalName().startsWith("java.util.Optional")
                ? CodeBlock.of("$T.empty()", plain.name())
                : CodeBlock.of("null");
    }

    /** All small integer types share one variable-length encoding. */
    private static String packed(TypeName type) {
        return switch (type.toString()) {
            case "byte", "short", "char" -> "Int";
            default -> CodecNames.of(type);
        };
    }
}
