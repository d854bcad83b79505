package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.getter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.type.KeyShape;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Generates the key descriptor of a {@code @Keyed} actor, and the methods {@code of}, {@code find} and {@code all}. */
final class KeyWriter {

    private static final ClassName KEY_TYPE = ClassName.get("dev.casty.spi", "KeyType");
    private static final ClassName SYSTEM = ClassName.get("dev.casty", "ActorSystem");
    private static final TypeName CONTEXT =
            ParameterizedTypeName.get(ClassName.get("dev.casty", "ActorContext"), RuntimeTypes.any());

    private final ActorModel actor;
    private final Constructor constructor;
    private final NameAllocator names;
    private final String system;
    private final String arguments;

    /** The private method that formats a key, whose name must differ from those of the operations. */
    private final String nameOf;

    private KeyWriter(ActorModel actor) {
        this.actor = actor;
        constructor = actor.constructors().getFirst();
        names = MemberNames.locals(constructor);
        system = names.newName("system");
        arguments = constructor.arguments().stream().map(Parameter::name).collect(Collectors.joining(", "));
        var methods = new NameAllocator();
        actor.operations().operations().forEach(each -> methods.newName(each.name()));
        nameOf = methods.newName("nameOf");
    }

    // private final KeyType<CartRef> keyType =
    //         new KeyType<>(this, "cart", 1, Duration.ofMillis(600000L), key -> CartRef.spec(new Id(key.text())));
    //
    // public KeyType<CartRef> key() { return keyType; }
    //
    // public boolean isStateless() { return true; }
    static void addDescriptor(ActorModel actor, TypeSpec.Builder dispatch) {
        if (!(actor.key() instanceof KeyModel.Keyed keyed && keyed.idle().value() instanceof Parsed idle)
                || !isParsable(actor)) {
            return;
        }
        var type = ParameterizedTypeName.get(KEY_TYPE, actor.refClass());
        dispatch.addField(FieldSpec.builder(type, "keyType", Modifier.PRIVATE, Modifier.FINAL)
                .initializer(
                        "new $T<>(this, $S, $L, $T.ofMillis($LL), key -> $T.spec($L))",
                        KEY_TYPE,
                        keyed.prefix().value(),
                        actor.keyLeaves().count(),
                        RuntimeTypes.DURATION,
                        idle.duration().toMillis(),
                        actor.refClass(),
                        read(actor.keyParts()))
                .build());
        dispatch.addMethod(getter("key", type, "keyType"));
        if (actor.isStateless()) {
            dispatch.addMethod(getter("isStateless", TypeName.BOOLEAN, "true"));
        }
    }

    private static boolean isParsable(ActorModel actor) {
        return !actor.constructors().isEmpty()
                && actor.keyLeaves().noneMatch(each -> each.shape() instanceof KeyShape.Unsupported);
    }

    static CodeBlock read(List<KeyShape.Part> parts) {
        return commaSeparated(parts, each -> read(each.shape()));
    }

    private static CodeBlock read(KeyShape shape) {
        return switch (shape) {
            case KeyShape.Text() -> CodeBlock.of("key.text()");
            case KeyShape.Uuid() -> CodeBlock.of("key.uuid()");
            case KeyShape.Whole(var type, int bits) ->
                bits == Long.SIZE
                        ? CodeBlock.of("key.number($L)", bits)
                        : CodeBlock.of("($T) key.number($L)", type, bits);
            case KeyShape.Choice(var type, var constants) -> {
                var code = CodeBlock.builder().add("switch (key.text()) {\n$>");
                constants.forEach(each -> code.add("case $S -> $T.$L;\n", each.stableName(), type, each.name()));
                yield code.add("default -> throw key.malformed();\n$<}").build();
            }
            case KeyShape.Composite(var type, var parts) ->
                type instanceof ParameterizedTypeName generic
                        ? CodeBlock.of("new $T<>($L)", generic.rawType(), read(parts))
                        : CodeBlock.of("new $T($L)", type, read(parts));
            case KeyShape.Unsupported(var type) -> throw new IllegalStateException(type + " is not a key type");
        };
    }

    /** Also runs for an invalid actor, so that its error is not followed by one for each use of these methods. */
    static void addLookups(ActorModel actor, TypeSpec.Builder ref) {
        if (actor.key() instanceof KeyModel.Keyed keyed && !actor.constructors().isEmpty()) {
            var writer = new KeyWriter(actor);
            ref.addMethod(writer.ofSystem()).addMethod(writer.ofContext());
            if (keyed.isDurable()) {
                ref.addMethod(writer.find()).addMethod(writer.all());
            }
            ref.addMethod(writer.nameOf());
        }
    }

    // static CartRef of(ActorSystem system, Id id) { return CartDispatch.TYPE.key().ref(system, nameOf(id)); }
    private MethodSpec ofSystem() {
        return withKey(lookup("of", actor.refClass()).addParameter(SYSTEM, system))
                .addJavadoc(
                        "Returns a ref to the actor with this key, which its next message activates. Does not block.\n")
                .addJavadoc("\n@throws IllegalArgumentException if the key is empty, too long or not valid Unicode\n")
                .addStatement("return $L.ref($L, $N($L))", descriptor(), system, nameOf, arguments)
                .build();
    }

    // static CartRef of(ActorContext<?> ctx, Id id) { return of(ctx.system(), id); }
    private MethodSpec ofContext() {
        var context = names.newName("ctx");
        return withKey(lookup("of", actor.refClass()).addParameter(CONTEXT, context))
                .addJavadoc("Returns a ref to the actor with this key in the system of another actor.\n")
                .addStatement("return of($L.system()$L)", context, arguments.isEmpty() ? "" : ", " + arguments)
                .build();
    }

    // static Optional<CartRef> find(ActorSystem system, Id id) {
    //     return CartDispatch.TYPE.key().find(system, nameOf(id));
    // }
    private MethodSpec find() {
        return withKey(lookup("find", containing(Optional.class)).addParameter(SYSTEM, system))
                .addJavadoc(
                        "Returns a ref to the actor with this key if it has a stored state, without activating it.\n")
                .addJavadoc("Blocks, and throws a {@code JournalException} if the storage is unavailable.\n")
                .addStatement("return $L.find($L, $N($L))", descriptor(), system, nameOf, arguments)
                .build();
    }

    // static Stream<CartRef> all(ActorSystem system) { return CartDispatch.TYPE.key().all(system); }
    private MethodSpec all() {
        return lookup("all", containing(Stream.class))
                .addParameter(SYSTEM, "system")
                .addJavadoc(
                        "Returns the actors that have a stored state, in no particular order and without activating\n")
                .addJavadoc(
                        "them. The stream is not a snapshot. It blocks while it loads the next page, and throws a\n")
                .addJavadoc("{@code JournalException} if the storage is unavailable.\n")
                .addStatement("return $L.all(system)", descriptor())
                .build();
    }

    // private static String nameOf(Id id) {
    //     Objects.requireNonNull(id, "id");
    //     return CartDispatch.TYPE.key().name().text("id.value", id.value()).build();
    // }
    private MethodSpec nameOf() {
        var method = withKey(MethodSpec.methodBuilder(nameOf))
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(String.class);
        constructor.arguments().stream()
                .filter(each -> !each.type().isPrimitive())
                .forEach(each ->
                        method.addStatement("$T.requireNonNull($L, $S)", Objects.class, each.name(), each.name()));
        var parts = actor.keyLeaves().map(KeyWriter::write);
        return method.addCode("return $L.name()$L.build();\n", descriptor(), parts.collect(CodeBlock.joining("")))
                .build();
    }

    private static CodeBlock write(KeyShape.Part part) {
        return switch (part.shape()) {
            case KeyShape.Text() -> CodeBlock.of(".text($S, $L)", part.path(), part.read());
            case KeyShape.Uuid() -> CodeBlock.of(".uuid($S, $L)", part.path(), part.read());
            case KeyShape.Whole _ -> CodeBlock.of(".number($L)", part.read());
            case KeyShape.Choice choice -> {
                var code = CodeBlock.builder().add(".text($S, switch ($L) {\n$>", part.path(), part.read());
                choice.constants().forEach(each -> code.add("case $L -> $S;\n", each.name(), each.stableName()));
                yield code.add("$<})").build();
            }
            default -> CodeBlock.of("");
        };
    }

    private MethodSpec.Builder lookup(String name, TypeName result) {
        return MethodSpec.methodBuilder(name)
                .addModifiers(MethodModifiers.factory(
                        actor.declaration().effectiveVisibility().narrower(constructor.argumentVisibility())))
                .returns(result);
    }

    private MethodSpec.Builder withKey(MethodSpec.Builder method) {
        constructor.arguments().forEach(each -> method.addParameter(each.type(), each.name()));
        return method.addTypeVariables(constructor.typeVariables());
    }

    private TypeName containing(Class<?> container) {
        return ParameterizedTypeName.get(ClassName.get(container), actor.refClass());
    }

    private CodeBlock descriptor() {
        return CodeBlock.of("$T.TYPE.key()", actor.dispatchClass());
    }
}
