package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.listGetter;
import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.SignatureWriter;
import dev.casty.processor.generate.codec.ValueCode;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.SerializationProblem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Generates the code that serializes an actor's constructor arguments and recreates the actor from them. */
record ArgumentsWriter(ActorModel actor, CodecTable codecs) {

    // Arguments.NONE
    // out -> CartDispatch.packArguments(out, userId)
    // Arguments.unencodable("the argument sink of Cart", "sink -> OutputStream", "OutputStream has no encoding")
    static CodeBlock arguments(ActorModel actor, Constructor constructor) {
        if (constructor.arguments().isEmpty()) {
            return CodeBlock.of("$T.NONE", RuntimeTypes.ARGUMENTS);
        }
        return obstacle(actor, constructor)
                .map(each -> CodeBlock.of(
                        "$T.unencodable($S, $S, $S)",
                        RuntimeTypes.ARGUMENTS,
                        "the argument " + each.culprit() + " of " + actor.label(),
                        each.path(),
                        each.reason()))
                .orElseGet(() -> packing(actor, constructor));
    }

    private static CodeBlock packing(ActorModel actor, Constructor constructor) {
        var out = MemberNames.locals(constructor).newName("out");
        var arguments = Stream.concat(
                        Stream.of(out), constructor.arguments().stream().map(Parameter::name))
                .collect(Collectors.joining(", "));
        return CodeBlock.of("$L -> $T.packArguments($L)", out, actor.dispatchClass(), arguments);
    }

    private static Optional<SerializationProblem> obstacle(ActorModel actor, Constructor constructor) {
        var serializability = actor.serializability();
        return constructor.arguments().stream()
                .flatMap(each -> serializability.problems(each.name(), each.type()).stream())
                .findFirst();
    }

    void emit(TypeSpec.Builder dispatch) {
        var encodable = actor.constructors().stream()
                .filter(each -> obstacle(actor, each).isEmpty())
                .toList();
        encodable.stream().filter(each -> !each.arguments().isEmpty()).forEach(each -> dispatch.addMethod(pack(each)));
        if (!encodable.isEmpty()) {
            dispatch.addMethod(factory(encodable));
            dispatch.addMethod(constructors(encodable));
        }
        emitSignatures(encodable, dispatch);
    }

    // @Override
    // public String argumentSignature(String constructor) {
    //     return switch (constructor) {
    //         case "java.util.List lines" -> "(lines:[(sku:Tpieces:I))";
    //         default -> super.argumentSignature(constructor);
    //     };
    // }
    private void emitSignatures(List<Constructor> constructors, TypeSpec.Builder dispatch) {
        var cases = CodeBlock.builder();
        for (var each : constructors) {
            SignatureWriter.ofArguments(codecs.types(), each.arguments())
                    .ifPresent(known -> cases.add("case $S -> $S;\n", signature(each), known));
        }
        if (!cases.isEmpty()) {
            dispatch.addMethod(SourceFile.overriding("argumentSignature", ClassName.get(String.class))
                    .addParameter(String.class, "constructor")
                    .addCode(returnSwitch("constructor", cases, "super.argumentSignature(constructor)"))
                    .build());
        }
    }

    // static void packArguments(Packer out, String userId) {
    //     Arguments.begin(out, "java.lang.String userId", 1);
    //     out.packNullable(userId, Codecs.STRING);
    //     out.leave();
    // }
    private MethodSpec pack(Constructor constructor) {
        var out = MemberNames.locals(constructor).newName("out");
        var parameters = constructor.arguments();
        var method = MethodSpec.methodBuilder("packArguments")
                .addModifiers(Modifier.STATIC)
                .addParameter(RuntimeTypes.PACKER, out);
        ValueCode.suppressCasts(method, parameters.stream().map(Parameter::type));
        parameters.forEach(each -> method.addParameter(each.type(), each.name()));
        method.addStatement(
                "$T.begin($L, $S, $L)", RuntimeTypes.ARGUMENTS, out, signature(constructor), parameters.size());
        for (var each : parameters) {
            method.addStatement(codecs.values().writeTo(out, each.type(), CodeBlock.of("$L", each.name())));
        }
        return method.addStatement("$L.leave()", out).build();
    }

    private static String signature(Constructor constructor) {
        return constructor.arguments().stream()
                .map(each -> TypeNames.erased(each.type()) + " " + each.name())
                .collect(Collectors.joining(", "));
    }

    // @Override
    // public ActorFactory<Cart> factory(Unpacker in) {
    //     return switch (Arguments.begin(in)) {
    //         case "java.lang.String userId" -> {
    //             String userId = in.unpackNullable(Codecs.STRING);
    //             yield Arguments.end(in, () -> new Cart(userId));
    //         }
    //         default -> throw Arguments.unknown("Cart");
    //     };
    // }
    private MethodSpec factory(List<Constructor> constructors) {
        var in = inName(constructors);
        var method = SourceFile.overriding("factory")
                .addParameter(RuntimeTypes.UNPACKER, in)
                .returns(ParameterizedTypeName.get(RuntimeTypes.ACTOR_FACTORY, actor.name()));
        var code = CodeBlock.builder().add("return switch ($T.begin($L)) {\n$>", RuntimeTypes.ARGUMENTS, in);
        constructors.forEach(each -> code.add(read(each, in)));
        return method.addCode(
                        code.add("default -> throw $T.unknown($S);\n$<};\n", RuntimeTypes.ARGUMENTS, actor.label())
                                .build())
                .build();
    }

    // @Override
    // public List<String> constructors() {
    //     return List.of("java.lang.String userId");
    // }
    private static MethodSpec constructors(List<Constructor> constructors) {
        return listGetter(
                "constructors",
                ClassName.get(String.class),
                commaSeparated(constructors, each -> CodeBlock.of("$S", signature(each))));
    }

    private static String inName(List<Constructor> constructors) {
        var names = new NameAllocator();
        constructors.stream()
                .flatMap(each -> each.arguments().stream())
                .map(Parameter::name)
                .distinct()
                .forEach(names::newName);
        return names.newName("in");
    }

    private CodeBlock read(Constructor constructor, String in) {
        var code = CodeBlock.builder().add("case $S -> {\n$>", signature(constructor));
        for (var each : constructor.arguments()) {
            TypeName type = each.type();
            code.addStatement("$T $L = $L", type, each.name(), codecs.values().readFrom(in, type));
        }
        return code.addStatement(
                        "yield $T.end($L, $L)", RuntimeTypes.ARGUMENTS, in, InjectionWriter.factory(actor, constructor))
                .add("$<}\n")
                .build();
    }
}
