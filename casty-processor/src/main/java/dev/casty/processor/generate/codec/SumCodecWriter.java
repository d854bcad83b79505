package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.CodeLists;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.Erasure;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.SubtypeNames;
import dev.casty.processor.model.type.TypeShape.Alternative;
import dev.casty.processor.model.type.TypeShape.Sum;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates the codec of a sealed type, which is serialized as a single-entry map from the subtype's name to its value.
 * The name lets a reader report which subtype it doesn't know.
 */
final class SumCodecWriter {
    private final CodecTable codecs;

    private final TypeName type;
    private final List<Case> cases = new ArrayList<>();

    /** A permitted subtype with its stable name, the constant that holds its key, and the keys that it reads. */
    private record Case(TypeName type, String label, String constant, Map<String, String> keys) {
        /** Returns the type argument of the subtype's codec. */
        TypeName plain() {
            return CodecNames.plain(type);
        }

        /** Returns the type for {@code instanceof}, which can't check type arguments. */
        TypeName pattern() {
            return plain() instanceof ParameterizedTypeName generic
                    ? ParameterizedTypeName.get(
                            generic.rawType(),
                            generic.typeArguments().stream()
                                    .map(_ -> RuntimeTypes.any())
                                    .toArray(TypeName[]::new))
                    : plain();
        }
    }

    SumCodecWriter(CodecTable codecs, TypeName type, Sum sum) {
        this.codecs = codecs;

        this.type = type;
        var constants = new NameAllocator();
        var labels = sum.alternatives().stream().map(Alternative::stableName).toList();
        for (var each : sum.alternatives()) {
            var raw = (ClassName) TypeNames.erased(each.type());
            var constant = constants.newName(CodecNames.constant(raw.simpleName()));
            var keys = new LinkedHashMap<>(Map.of(constant, each.stableName()));
            SubtypeNames.alias(each.stableName(), labels)
                    .ifPresent(alias -> keys.put(constants.newName(constant + "_ALIAS"), alias));
            cases.add(new Case(each.type(), each.stableName(), constant, keys));
        }
    }

    // private static final class ShapeCodec implements Codec<Shape> {
    //     private static final Key CIRCLE = Key.of("Circle");
    void emit(TypeSpec.Builder codec) {
        for (var each : cases) {
            each.keys()
                    .forEach((constant, key) -> codec.addField(SourceFile.constant(
                            RuntimeTypes.KEY, constant, CodeBlock.of("$T.of($S)", RuntimeTypes.KEY, key))));
        }
        codec.addMethod(writeMethod()).addMethod(readMethod());
    }

    // @Override
    // public void write(Packer out, Shape value) {
    //     out.enter();
    //     out.packMapHeader(1);
    //     if (value instanceof Shape.Circle each) {
    //         out.packKey(CIRCLE);
    //         Encoding.SHAPE_CIRCLE.write(out, each);
    //     } else ...
    //
    // For a generic type, where None may be a Maybe<Void> rather than a Maybe<String>:
    //     Object any = value;
    //     if (any instanceof Maybe.Some<?> each) {
    //         out.packKey(SOME);
    //         Encoding.MAYBE_SOME_OF_STRING.write(out, (Maybe.Some<String>) each);
    private MethodSpec writeMethod() {
        var method = SourceFile.overriding("write")
                .addParameter(RuntimeTypes.PACKER, "out")
                .addParameter(type, "value")
                .addStatement("out.enter()")
                .addStatement("out.packMapHeader(1)");
        if (cases.stream().anyMatch(each -> Erasure.isUnchecked(each.plain()))) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        if (isGeneric()) {
            method.addStatement("$T any = value", Object.class);
        }
        for (int number = 0; number < cases.size(); number++) {
            var each = cases.get(number);
            var condition = CodeBlock.of("if ($L instanceof $T each)", isGeneric() ? "any" : "value", each.pattern());
            CodeLists.beginBranch(method, number, condition);
            method.addStatement("out.packKey($L)", each.constant());
            method.addStatement(
                    "$L.write(out, $L)",
                    codecs.codec(each.type()),
                    Erasure.isUnchecked(each.plain()) ? CodeBlock.of("($T) each", each.plain()) : CodeBlock.of("each"));
        }
        return method.nextControlFlow("else")
                .addStatement("throw new $T(value)", AssertionError.class)
                .endControlFlow()
                .addStatement("out.leave()")
                .build();
    }

    // @Override
    // public Shape read(Unpacker in) {
    //     in.enter();
    //     in.unpackSingleEntry("Shape");
    //     Shape read;
    //     if (in.tryKey(CIRCLE)) {
    //         read = Encoding.SHAPE_CIRCLE.read(in);
    //     } else ...
    //     } else {
    //         throw in.unknownType("Shape", in.unpackKey(), "Circle, Polygon");
    //     }
    //     in.leave();
    //     return read;
    //
    // For a generic type, the variable is an Object and is cast at the end:
    //     return (Maybe<String>) read;
    private MethodSpec readMethod() {
        var label = TypeNames.of(TypeNames.erased(type));
        var method = SourceFile.overriding("read", type)
                .addParameter(RuntimeTypes.UNPACKER, "in")
                .addStatement("in.enter()")
                .addStatement("in.unpackSingleEntry($S)", label)
                .addStatement("$T read", isGeneric() ? ClassName.OBJECT : type);
        if (Erasure.isUnchecked(type)) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        for (int number = 0; number < cases.size(); number++) {
            var each = cases.get(number);
            var condition = each.keys().keySet().stream()
                    .map(key -> CodeBlock.of("in.tryKey($L)", key))
                    .collect(CodeBlock.joining(" || ", "if (", ")"));
            CodeLists.beginBranch(method, number, condition);
            method.addStatement("read = $L.read(in)", codecs.codec(each.type()));
        }
        return method.nextControlFlow("else")
                .addStatement(
                        "throw in.unknownType($S, in.unpackKey(), $S)",
                        label,
                        String.join(", ", cases.stream().map(Case::label).toList()))
                .endControlFlow()
                .addStatement("in.leave()")
                .addStatement("return $L", isGeneric() ? CodeBlock.of("($T) read", type) : CodeBlock.of("read"))
                .build();
    }

    /** For a generic type, javac may reject a check for a subtype that an unchecked cast makes possible. */
    private boolean isGeneric() {
        return type instanceof ParameterizedTypeName;
    }
}
