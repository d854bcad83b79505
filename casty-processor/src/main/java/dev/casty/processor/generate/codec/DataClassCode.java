package dev.casty.processor.generate.codec;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.Erasure;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.KotlinType.Argument;
import dev.casty.processor.model.type.KotlinType.Assignment;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.KotlinType.Property;
import dev.casty.processor.model.type.KotlinType.Refill;
import dev.casty.processor.model.type.KotlinType.Setter;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Plain;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates the parts of a {@linkplain ProductCodecWriter product codec} that only a Kotlin data class needs. */
final class DataClassCode {
    private final CodecTable codecs;
    private final TypeName type;
    private final DataClass data;
    private final NameAllocator names;

    /** {@code names} must already have a variable for each component. */
    DataClassCode(CodecTable codecs, TypeName type, DataClass data, NameAllocator names) {
        this.codecs = codecs;
        this.type = type;
        this.data = data;
        this.names = names;
        names.newName("copy", "the copy");
        data.properties().stream()
                .filter(Property::hasOwnValue)
                .forEach(each -> names.newName(variable(each) + "Found", each));
    }

    /** Returns the member that provides a component's value. */
    String read(Component component) {
        return property(component).read();
    }

    /** Returns the boolean variable that records that a component was read, if one is needed. */
    Optional<String> flag(Component component) {
        return Optional.of(property(component)).filter(Property::hasOwnValue).map(names::get);
    }

    /** Returns whether the code casts an instance with default values to a generic type. */
    boolean hasUncheckedCast() {
        return Erasure.isUnchecked(type) && hasDefaults();
    }

    private boolean hasDefaults() {
        return data.properties().stream().anyMatch(Property::hasDefault);
    }

    // Line copy = new Line(value.getPrice(), value.getPieces());
    // if (!Objects.deepEquals(copy.getTotal(), value.getTotal())) {
    //     throw new CodecException("Line.total would be lost: ...");
    // }
    /** The compiler can't tell {@code val total = price * pieces} from {@code val id = randomUUID()}, but this can. */
    CodeBlock verifyDerived(TypeName local, CodeBlock constructor) {
        var verified = data.derived().stream()
                .filter(each -> each.isVerified(codecs.types()))
                .toList();
        var code = CodeBlock.builder();
        if (verified.isEmpty()) {
            return code.build();
        }
        var copy = names.get("the copy");
        var arguments = commaSeparated(data.parameters(), each -> CodeBlock.of("value.$L", each.read()));
        code.addStatement("$T $L = new $L($L)", local, copy, constructor, arguments);
        for (var each : verified) {
            code.beginControlFlow("if (!$1T.deepEquals($2L.$3L, value.$3L))", RuntimeTypes.OBJECTS, copy, each.read());
            fail(
                    code,
                    label(each.name()) + " would be lost: it is a val outside the primary constructor, and the"
                            + " constructor does not recompute its value. Move it to the primary constructor, make"
                            + " it a var, or annotate it with @Transient");
        }
        return code.build();
    }

    // out.requiredMarks() > 0 && value.getPieces() == 0
    //         && ((Line) CartDispatchDefaults.newLine(value.getArticle(), value.getPieces(), 1 << 1)).getPieces() != 0
    /** Only the constructor knows a default value, so it is called, but only for a zero that goes to another node. */
    Optional<CodeBlock> hasNonZeroDefault(Component component) {
        var property = property(component);
        int index = data.parameters().indexOf(property);
        if (index < 0 || !property.hasDefault() || !component.type().isPrimitive()) {
            return Optional.empty();
        }
        var arguments = commaSeparated(data.parameters(), each -> CodeBlock.of("value.$L", each.read()));
        var masks = IntStream.range(0, KotlinDefaults.masks(data))
                .mapToObj(each -> each == index / Integer.SIZE ? "1 << " + index % Integer.SIZE : "0")
                .collect(Collectors.joining(", "));
        return Optional.of(CodeBlock.of(
                "out.requiredMarks() > 0 && value.$1L == $2L\n&& (($3T) $4L($5L, $6L)).$1L != $2L",
                property.read(),
                component.type().equals(TypeName.BOOLEAN) ? "false" : "0",
                TypeNames.erased(type),
                codecs.defaults().constructor(type, data),
                arguments,
                masks));
    }

    // if (article == null) {
    //     throw new CodecException("Line.article is not nullable, ...");
    // }
    // Line value = piecesFound
    //         ? new Line(article, pieces)
    //         : (Line) CartDispatchDefaults.newLine(article, pieces, (piecesFound ? 0 : 1 << 1));
    // if (noteFound) {
    //     value.setNote(note);
    // }
    // return value;
    CodeBlock construct(TypeName local, CodeBlock constructor) {
        var code = CodeBlock.builder();
        data.parameters().forEach(each -> requireNonNull(code, each));
        var created = CodeBlock.of("new $L($L)", constructor, variables(data.parameters()));
        code.addStatement("$T value = $L", local, hasDefaults() ? withDefaults(local, created) : created);
        data.properties().stream()
                .filter(each -> !(each.restore() instanceof Argument))
                .forEach(each -> restore(code, each));
        return code.addStatement("return value").build();
    }

    private CodeBlock withDefaults(TypeName local, CodeBlock complete) {
        var isComplete = data.parameters().stream()
                .filter(Property::hasDefault)
                .map(names::get)
                .collect(Collectors.joining(" && "));
        var masks = IntStream.range(0, KotlinDefaults.masks(data))
                .mapToObj(this::mask)
                .collect(Collectors.joining(", "));
        return CodeBlock.of(
                "$L\n? $L\n: ($T) $L($L, $L)",
                isComplete,
                complete,
                local,
                codecs.defaults().constructor(type, data),
                variables(data.parameters()),
                masks);
    }

    /** Parameter n has bit n % 32 of mask n / 32, which is set if the parameter is to get its default value. */
    private String mask(int number) {
        var parameters = data.parameters();
        var bits = IntStream.range(0, parameters.size())
                .filter(each ->
                        each / Integer.SIZE == number && parameters.get(each).hasDefault())
                .mapToObj(each -> "(" + names.get(parameters.get(each)) + " ? 0 : 1 << " + each % Integer.SIZE + ")")
                .collect(Collectors.joining(" | "));
        return bits.isEmpty() ? "0" : bits;
    }

    private void restore(CodeBlock.Builder code, Property property) {
        code.beginControlFlow("if ($L)", names.get(property));
        requireNonNull(code, property);
        switch (property.restore()) {
            case Setter(var setter) -> code.addStatement("value.$L($L)", setter, variable(property));
            case Assignment _ -> code.addStatement("value.$L = $L", property.read(), variable(property));
            case Refill _ ->
                code.addStatement("value.$L.clear()", property.read())
                        .addStatement("value.$L.$L($L)", property.read(), addAll(property), variable(property));
            case Argument _ -> throw new IllegalArgumentException(property + " belongs to the constructor");
        }
        code.endControlFlow();
    }

    private String addAll(Property property) {
        return codecs.types().shape(property.component().type()) instanceof Plain plain && JdkTypes.isMap(plain.name())
                ? "putAll"
                : "addAll";
    }

    private void requireNonNull(CodeBlock.Builder code, Property property) {
        if (!property.acceptsNull() && !property.component().type().isPrimitive()) {
            var found = property.hasDefault() ? names.get(property) + " && " : "";
            code.beginControlFlow("if ($L$L == null)", found, variable(property));
            var problem = property.hasOwnValue()
                    ? "the stored value is null. Make its type nullable, or replace the null in a @Migrate method"
                    : "the data has no value for it, or has null. Make its type nullable. A default value helps only"
                            + " if the property is new, because it does not replace a stored null";
            fail(code, label(property.component().name()) + " is not nullable, but " + problem);
        }
    }

    private static void fail(CodeBlock.Builder code, String message) {
        code.addStatement("throw new $T($S)", RuntimeTypes.CODEC_EXCEPTION, message)
                .endControlFlow();
    }

    private CodeBlock variables(List<Property> properties) {
        return commaSeparated(properties, each -> CodeBlock.of("$L", variable(each)));
    }

    private String variable(Property property) {
        return names.get(property.component());
    }

    private String label(String property) {
        return TypeNames.of(TypeNames.erased(type)) + "." + property;
    }

    private Property property(Component component) {
        return data.properties().stream()
                .filter(each -> each.component().equals(component))
                .findFirst()
                .orElseThrow();
    }
}
