package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.EnumNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.AnyReference;
import dev.casty.processor.model.type.TypeShape.Array;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Reference;
import dev.casty.processor.model.type.TypeShape.Singleton;
import dev.casty.processor.model.type.TypeShape.Sum;
import dev.casty.processor.model.type.TypeShape.TypedRecipient;
import dev.casty.processor.model.type.TypeTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects the codecs that a generated class needs, and generates a nested class with a constant for each.
 *
 * <p>All constants are in one class, with the codecs of records and sealed types first. Mutually recursive codecs look
 * each other up through the constants when they are used, so class initialization can't deadlock.
 */
public final class CodecTable {
    /** Truncates the names of codec classes, because file names are limited to 255 bytes. */
    static final int MAX_TYPE_NAME = 100;

    private final TypeTable types;
    private final ClassName holder;
    private final KotlinDefaults defaults;
    private final NameAllocator names;
    private final Function<TypeName, Optional<ClassName>> shared;
    private final Map<TypeName, String> constants = new LinkedHashMap<>();
    private final List<FieldSpec> named = new ArrayList<>();
    private final List<FieldSpec> composed = new ArrayList<>();
    private final Deque<Runnable> unwritten = new ArrayDeque<>();
    private final List<TypeSpec> classes = new ArrayList<>();

    /**
     * Creates an empty table.
     *
     * @param holder the nested class that will contain the constants
     * @param names allocates its members
     * @param shared returns the top-level codec class of a type, if it has one
     */
    public CodecTable(
            TypeTable types,
            ClassName holder,
            NameAllocator names,
            KotlinDefaults defaults,
            Function<TypeName, Optional<ClassName>> shared) {
        this.shared = shared;
        this.names = names;
        this.defaults = defaults;
        this.types = types;
        this.holder = holder;
    }

    public TypeTable types() {
        return types;
    }

    /** Returns a writer of the expressions that pack and unpack values with these codecs. */
    public ValueCode values() {
        return new ValueCode(this);
    }

    /** Returns the writer that collects the Kotlin default values that the codecs use. */
    KotlinDefaults defaults() {
        return defaults;
    }

    /** Returns the constant that holds a type's codec, adding it to the table if necessary. */
    public CodeBlock codec(TypeName declared) {
        var type = TypeNames.upperBound(declared);
        var plain = CodecNames.plain(type);
        if (constants.containsKey(plain)) {
            return reference(plain);
        }
        var shape = types.shape(type);
        if (shape instanceof Custom custom) {
            return compose(plain, CodeBlock.of("$T.checked(new $T())", RuntimeTypes.CODECS, custom.codec()));
        }
        if (plain.isBoxedPrimitive() || (shape instanceof Plain value && JdkTypes.isValue(value.name()))) {
            return constant(((ClassName) plain).simpleName());
        }
        if (shape instanceof Array(var component) && component.isPrimitive()) {
            return constant(component + "Array");
        }
        return switch (shape) {
            case Product(var components)
            when components.isEmpty() ->
                compose(
                        plain,
                        checked(type, CodeBlock.of("$T.empty($T::new)", RuntimeTypes.CODECS, TypeNames.erased(plain))));
            case Singleton _ -> compose(plain, CodeBlock.of("$T.empty(() -> $T.INSTANCE)", RuntimeTypes.CODECS, plain));
            case Product _ -> instantiate(plain, type);
            case Sum _ -> instantiate(plain, type);
            case Enumeration(var constants) -> compose(plain, enumeration((ClassName) plain, constants));
            case Array(var component) -> compose(plain, array(component));
            case Plain container -> compose(plain, container(container));
            case TypeShape.Primitive _ -> throw unsupported(type);
            case Reference _ -> compose(plain, CodeBlock.of("$T.codec()", TypeNames.erased(plain)));
            case AnyReference any ->
                compose(plain, CodeBlock.of("$T.$L()", RuntimeTypes.REF_CODECS, any.isUnion() ? "anyUnion" : "anyRef"));
            case TypedRecipient recipient -> compose(plain, recipient(recipient));
            case TypeShape.Opaque _ -> throw unsupported(type);
            case TypeShape.Hidden _ -> throw unsupported(type);
            case Custom _ -> throw unsupported(type);
            case TypeShape.Unknown _ -> throw unsupported(type);
        };
    }

    private static IllegalStateException unsupported(TypeName type) {
        return new IllegalStateException("no codec for " + type + "; validation should have rejected this type");
    }

    // Codecs.BIG_DECIMAL
    private static CodeBlock constant(String name) {
        return CodeBlock.of("$T.$L", RuntimeTypes.CODECS, CodecNames.constant(name));
    }

    // Codecs.enumeration(Color.class, Color.values())
    // Codecs.enumeration(Color.class, Color.values(), Arrays.stream(Color.values())...)
    private static CodeBlock enumeration(ClassName type, List<Constant> constants) {
        var names = constants.stream().allMatch(each -> each.name().equals(each.stableName()))
                ? CodeBlock.of("")
                : CodeBlock.of(",$W$L", EnumNames.of(unshadowed(type), constants));
        return CodeBlock.of(
                "$T.enumeration($T.class, $L.values()$L)", RuntimeTypes.CODECS, type, unshadowed(type), names);
    }

    /** Qualifies a class whose name looks like a constant, such as {@code VAT}, because the constant shadows it. */
    private static CodeBlock unshadowed(ClassName type) {
        var simpleName = type.topLevelClassName().simpleName();
        return simpleName.equals(CodecNames.constant(simpleName))
                ? CodeBlock.of("$L", type.canonicalName())
                : CodeBlock.of("$T", type);
    }

    // Codecs.array(Encoding.POINT, Point[]::new)
    private CodeBlock array(TypeName component) {
        var erased = TypeNames.erased(CodecNames.plain(component));
        return CodeBlock.of("$T.array($L, $T[]::new)", RuntimeTypes.CODECS, codec(component), erased);
    }

    // Codecs.map(Codecs.STRING, Encoding.POINT)
    private CodeBlock container(Plain container) {
        var simpleName = container.name().simpleName();
        var method = Character.toLowerCase(simpleName.charAt(0)) + simpleName.substring(1);
        var arguments = new ArrayList<CodeBlock>();
        if (simpleName.startsWith("Enum")) {
            arguments.add(CodeBlock.of(
                    "$T.class", CodecNames.plain(container.arguments().get(0))));
        }
        container.arguments().forEach(each -> arguments.add(codec(each)));
        return CodeBlock.of("$T.$L($L)", RuntimeTypes.CODECS, method, CodeBlock.join(arguments, ", "));
    }

    // RefCodecs.recipient(() -> Protocol.of(Add.class, "demo.Add", Encoding.ADD).and(Remove.class, "demo.Remove",
    // Encoding.REMOVE))
    // RefCodecs.replyTo(() -> Protocol.of(Double.class, "reply", Codecs.DOUBLE))
    private CodeBlock recipient(TypedRecipient recipient) {
        var protocol = CodeBlock.builder().add("$T", RuntimeTypes.PROTOCOL);
        var method = "of";
        for (var each : recipient.messages()) {
            var type = CodecNames.plain(each.type());
            protocol.add(
                    ".$L($T.class, $S, $L)", method, TypeNames.erased(type), each.stableName(), codec(each.type()));
            method = "and";
        }
        return CodeBlock.of(
                "$T.$L(() -> $L)",
                RuntimeTypes.REF_CODECS,
                recipient.isReplyTo() ? "replyTo" : "recipient",
                protocol.build());
    }

    /** Returns a plain {@code Map} or {@code Collection} codec, for a container that is refilled in place. */
    public CodeBlock refillCodec(Plain container) {
        var isMap = JdkTypes.isMap(container.name());
        var raw = ClassName.get("java.util", isMap ? "Map" : "Collection");
        var type = ParameterizedTypeName.get(
                raw, container.arguments().stream().map(CodecNames::plain).toArray(TypeName[]::new));
        if (constants.containsKey(type)) {
            return reference(type);
        }
        return compose(type, container(new Plain(raw, container.arguments())));
    }

    // private static final Codec<Point> POINT = new PointCodec();
    private CodeBlock instantiate(TypeName type, TypeName declared) {
        var name = nameOf(type);
        var codec = shared.apply(type).orElseGet(() -> {
            var own = names.newName(name.substring(0, Math.min(name.length(), MAX_TYPE_NAME)) + "Codec");
            unwritten.add(() ->
                    classes.add(implement(SourceFile.nestedClass(own), declared).build()));
            return holder.nestedClass(own);
        });
        var constant = names.newName(CodecNames.constant(name));
        constants.put(type, constant);
        named.add(field(type, constant, checked(declared, CodeBlock.of("new $T()", codec))));
        return reference(type);
    }

    /** Makes a class the codec of a record or a sealed type. */
    TypeSpec.Builder implement(TypeSpec.Builder codec, TypeName type) {
        var plain = CodecNames.plain(type);
        codec.addSuperinterface(ParameterizedTypeName.get(RuntimeTypes.CODEC, plain));
        if (types.shape(type) instanceof Product(var components)) {
            var data = types.dataClass(type).orElse(null);
            new ProductCodecWriter(this, plain, components, data).emit(codec);
        } else {
            new SumCodecWriter(this, plain, (Sum) types.shape(type)).emit(codec);
        }
        return codec;
    }

    // Codecs.ofRecord(Money.class, 2, new MoneyCodec())
    private CodeBlock checked(TypeName type, CodeBlock codec) {
        return types.shape(type) instanceof Product(var components)
                        && types.marks().isSeparateRecord(type)
                ? CodeBlock.of(
                        "$T.ofRecord($T.class, $L, $L)",
                        RuntimeTypes.CODECS,
                        TypeNames.erased(type),
                        components.size(),
                        codec)
                : codec;
    }

    /** A class nested in the generated class is named without its enclosing classes. */
    private String nameOf(TypeName type) {
        return type instanceof ClassName name && name.topLevelClassName().equals(holder.topLevelClassName())
                ? name.simpleName()
                : CodecNames.of(type);
    }

    private CodeBlock compose(TypeName type, CodeBlock value) {
        var constant = names.newName(CodecNames.constant(nameOf(type)));
        constants.put(type, constant);
        composed.add(field(type, constant, value));
        return reference(type);
    }

    private CodeBlock reference(TypeName type) {
        return CodeBlock.of("$T.$L", holder, constants.get(type));
    }

    private static FieldSpec field(TypeName type, String name, CodeBlock value) {
        var field = SourceFile.constant(ParameterizedTypeName.get(RuntimeTypes.CODEC, type), name)
                .initializer(value);
        if (isGenericArray(type)) {
            field.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
        return field.build();
    }

    /** Creating a generic array always causes an unchecked warning. */
    private static boolean isGenericArray(TypeName type) {
        return type instanceof ArrayTypeName array
                && (array.componentType() instanceof ParameterizedTypeName || isGenericArray(array.componentType()));
    }

    // private static final class Encoding {
    public void emit(TypeSpec.Builder outer) {
        while (!unwritten.isEmpty()) {
            unwritten.remove().run();
        }
        if (constants.isEmpty()) {
            return;
        }
        outer.addType(SourceFile.nestedClass(holder.simpleName())
                .addFields(named)
                .addFields(composed)
                .addTypes(classes)
                .build());
    }
}
