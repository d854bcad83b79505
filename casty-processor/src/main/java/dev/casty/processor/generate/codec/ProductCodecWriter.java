package dev.casty.processor.generate.codec;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.TypeShape.Component;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates the codec of a record or data class, which is serialized as a map from component names to values. Reading
 * expects declaration order, and falls back to matching by name for data from another version.
 */
final class ProductCodecWriter {

    private final TypeName type;
    private final List<Component> components;
    private final ValueCode values;
    private final NameAllocator names = new NameAllocator();

    /** Null for a record. */
    private final @Nullable DataClassCode kotlin;

    ProductCodecWriter(CodecTable codecs, TypeName type, List<Component> components, @Nullable DataClass data) {

        this.type = type;
        this.components = components;
        values = codecs.values();
        List.of("in", "out", "value", "left").forEach(names::newName);
        components.forEach(each -> names.newName(CodecNames.variable(each.name()), each));
        // Use the same allocator: in scripts without case, a variable would otherwise shadow its constant.
        components.forEach(each -> names.newName(CodecNames.constant(each.name()), each.name()));
        kotlin = data == null ? null : new DataClassCode(codecs, type, data, names);
    }

    // private static final class PointCodec implements Codec<Point> {
    //     private static final Key X = Key.of("x");
    void emit(TypeSpec.Builder codec) {
        for (var each : components) {
            codec.addField(SourceFile.constant(RuntimeTypes.KEY, key(each))
                    .initializer("$T.of($S)", RuntimeTypes.KEY, each.stableName())
                    .build());
        }
        codec.addMethod(writeMethod()).addMethod(readMethod());
    }

    private String key(Component component) {
        return names.get(component.name());
    }

    // @Override
    // public void write(Packer out, Point value) {
    //     out.enter();
    //     out.packMapHeader(2);
    //     out.packKey(X);
    //     out.packInt(value.x());
    //     ...
    private MethodSpec writeMethod() {
        var method = SourceFile.overriding("write")
                .addParameter(RuntimeTypes.PACKER, "out")
                .addParameter(type, "value");
        var verification = kotlin == null ? CodeBlock.of("") : kotlin.verifyDerived(localType(), constructor());
        if (!verification.isEmpty() && hasWildcard()) {
            method.addAnnotation(SourceFile.suppress(Set.of("rawtypes", "unchecked")));
        } else {
            ValueCode.suppressCasts(method, components.stream().map(Component::type));
        }
        method.addCode(verification).addStatement("out.enter()").addStatement("out.packMapHeader($L)", size());
        for (var each : components) {
            if (each.isSensitive()) {
                method.beginControlFlow("if (out.keepsSensitive())");
            }
            if (each.isRequired()) {
                method.addStatement("out.markRequired($L)", zeroCounts(each).orElse(CodeBlock.of("")));
            }
            method.addStatement("out.packKey($L)", key(each));
            var member = kotlin == null ? each.name() + "()" : kotlin.read(each);
            method.addStatement(values.write(each.type(), CodeBlock.of("value.$L", member)));
            if (each.isSensitive()) {
                method.endControlFlow();
            }
        }
        return method.addStatement("out.leave()").build();
    }

    /** Returns the condition under which a component's zero or false differs from a missing value, if it ever does. */
    private Optional<CodeBlock> zeroCounts(Component component) {
        if (component.type().isBoxedPrimitive()) {
            return Optional.of(CodeBlock.of("true"));
        }
        return kotlin == null ? Optional.empty() : kotlin.hasNonZeroDefault(component);
    }

    // @Override
    // public Point read(Unpacker in) {
    //     in.enter();
    //     int x = 0;
    //     int left = in.unpackMapHeader();
    //     if (left > 0 && in.tryKey(X)) {
    //         x = in.unpackInt();
    //         left--;
    //     }
    //     while (left-- > 0) {
    //         switch (in.unpackKey()) {
    //             case "x" -> x = in.unpackInt();
    //             default -> in.skip();
    //         }
    //     }
    //     in.leave();
    //     return new Point(x);
    //
    // A record with wildcards is created raw, because its type arguments can't be inferred:
    //     return new Pair(left, right);
    // 3 - (out.keepsSensitive() ? 0 : 1) + 1 * out.requiredMarks()
    private String size() {
        long sensitive = components.stream().filter(Component::isSensitive).count();
        long required = components.stream().filter(Component::isRequired).count();
        return components.size()
                + (sensitive == 0 ? "" : " - (out.keepsSensitive() ? 0 : " + sensitive + ")")
                + (required == 0 ? "" : " + " + required + " * out.requiredMarks()");
    }

    private MethodSpec readMethod() {
        var method = SourceFile.overriding("read", type)
                .addParameter(RuntimeTypes.UNPACKER, "in")
                .addStatement("in.enter()");
        if (hasWildcard()) {
            method.addAnnotation(SourceFile.suppress(Set.of("rawtypes", "unchecked")));
        } else if (kotlin != null && kotlin.hasUncheckedCast()) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        for (var each : components) {
            flag(each).ifPresent(flag -> method.addStatement("boolean $L = false", flag));
            method.addStatement("$T $L = $L", each.type(), names.get(each), values.missing(each.type()));
        }
        method.addStatement("int left = in.unpackMapHeader()");
        for (var each : components) {
            method.beginControlFlow("if (left > 0 && in.tryKey($L))", key(each))
                    .addCode(assignment(each))
                    .addStatement("left--")
                    .endControlFlow();
        }
        method.addCode(others()).addStatement("in.leave()");
        if (kotlin != null) {
            return method.addCode(kotlin.construct(localType(), constructor())).build();
        }
        var arguments = commaSeparated(components, each -> CodeBlock.of("$L", names.get(each)));
        return method.addStatement("return new $L($L)", constructor(), arguments)
                .build();
    }

    private CodeBlock assignment(Component component) {
        var code = CodeBlock.builder().addStatement("$L = $L", names.get(component), values.read(component.type()));
        flag(component).ifPresent(flag -> code.addStatement("$L = true", flag));
        return code.build();
    }

    private Optional<String> flag(Component component) {
        return kotlin == null ? Optional.empty() : kotlin.flag(component);
    }

    private CodeBlock constructor() {
        return CodeBlock.of(
                type instanceof ParameterizedTypeName && !hasWildcard() ? "$T<>" : "$T", TypeNames.erased(type));
    }

    /** The type of a local variable that holds a new instance. */
    private TypeName localType() {
        return hasWildcard() ? TypeNames.erased(type) : type;
    }

    private boolean hasWildcard() {
        return type instanceof ParameterizedTypeName generic
                && (generic.typeArguments().stream().anyMatch(WildcardTypeName.class::isInstance)
                        || components.stream().anyMatch(each -> ValueCode.hasWildcard(each.type())));
    }

    private CodeBlock others() {
        var code = CodeBlock.builder().beginControlFlow("while (left-- > 0)");
        code.beginControlFlow("switch (in.unpackKey())");
        for (var each : components) {
            if (flag(each).isPresent()) {
                code.beginControlFlow("case $S ->", each.stableName())
                        .add(assignment(each))
                        .endControlFlow();
            } else {
                code.addStatement("case $S -> $L = $L", each.stableName(), names.get(each), values.read(each.type()));
            }
        }
        return code.addStatement("default -> in.skip()")
                .endControlFlow()
                .endControlFlow()
                .build();
    }
}
