package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.operation.OperationMethodsWriter;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MemberEmitter;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SealedSupertype;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Modifier;

/** Generates an actor's ref class, with its {@code spec} factories and typed {@code send} and {@code ask} methods. */
final class RefWriter {
    private static final List<MemberEmitter<ActorModel>> RULES = List.of(
            RefWriter::addConstructor,
            RefWriter::addSpecs,
            KeyWriter::addLookups,
            ViewWriter::addToRef,
            RefWriter::addCodec,
            RefWriter::addType,
            RefWriter::addSendsOfSupertypes,
            RefWriter::addMessages,
            OperationMethodsWriter::addToRef,
            OnceWriter::emit,
            TransactionWriter::emit,
            EventWriter::addToRef);

    private RefWriter() {}

    // @Generated("dev.casty.processor")
    // final class CartRef extends GeneratedRef implements Recipient<CartMessage> {
    static GeneratedFile write(ActorModel actor) {
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), actor.warnings());
        var type = file.visibleClassBuilder(actor.refClass())
                .addJavadoc("A reference to a {@link $T} actor, with typed methods to send and ask.\n", actor.name())
                .superclass(RuntimeTypes.GENERATED_REF);
        soleSealedType(actor)
                .ifPresent(
                        each -> type.addSuperinterface(ParameterizedTypeName.get(RuntimeTypes.RECIPIENT, each.type())));
        MemberEmitter.emitAll(RULES, actor, type);
        return file.build(type);
    }

    /** Returns the methods that the ref declares. */
    static List<MethodSpec> methodsOf(ActorModel actor) {
        var type = TypeSpec.classBuilder(actor.refClass());
        MemberEmitter.emitAll(RULES, actor, type);
        return type.build().methodSpecs();
    }

    /** Returns the sealed type, if it is the only member of the protocol. */
    private static Optional<SealedSupertype> soleSealedType(ActorModel actor) {
        var members = actor.protocol().members();
        return members.size() == 1 && members.get(0).kind() == MessageKind.SEALED
                ? actor.protocol().supertypes().stream()
                        .filter(each -> each.name()
                                .equals(TypeNames.erased(members.get(0).type())))
                        .findFirst()
                : Optional.empty();
    }

    // CartRef(Target target) {
    //     super(target);
    // }
    private static void addConstructor(ActorModel actor, TypeSpec.Builder ref) {
        ref.addMethod(MethodSpec.constructorBuilder()
                .addParameter(RuntimeTypes.TARGET, "target")
                .addStatement("super(target)")
                .build());
    }

    private static void addSpecs(ActorModel actor, TypeSpec.Builder ref) {
        for (var each : actor.constructors()) {
            ref.addMethod(spec(actor, each));
        }
    }

    // static ActorSpec<CartRef> spec(String userId) {
    //     return ActorSpec.of(
    //             CartDispatch.TYPE, () -> new Cart(userId), out -> CartDispatch.packArguments(out, userId));
    // }
    private static MethodSpec spec(ActorModel actor, Constructor constructor) {
        var actorClass = actor.name();
        var method = MethodSpec.methodBuilder("spec")
                .addJavadoc(
                        "Returns a spec for a {@link $T} with these arguments, to pass to {@code actor(...)}.\n",
                        actorClass)
                .addModifiers(
                        MethodModifiers.factory(constructor.visibility().narrower(constructor.argumentVisibility())))
                .addTypeVariables(constructor.typeVariables())
                .returns(ParameterizedTypeName.get(RuntimeTypes.ACTOR_SPEC, actor.refClass()))
                .varargs(constructor.varargs());
        for (var each : constructor.arguments()) {
            method.addParameter(each.type(), each.name());
        }
        addVarargsAnnotations(constructor, method);
        return method.addStatement(
                        "return $T.of($T.TYPE, $L, $L)",
                        RuntimeTypes.ACTOR_SPEC,
                        actor.dispatchClass(),
                        InjectionWriter.factory(actor, constructor),
                        ArgumentsWriter.arguments(actor, constructor))
                .build();
    }

    /** The compiler has already warned about the constructor, so it shouldn't warn again in generated code. */
    private static void addVarargsAnnotations(Constructor constructor, MethodSpec.Builder method) {
        if (!constructor.varargs()) {
            return;
        }
        var array = constructor.parameters().getLast().type();
        if (constructor.safeVarargs()) {
            method.addAnnotation(SafeVarargs.class).addAnnotation(SourceFile.suppress(Set.of("varargs")));
        } else if (!array.equals(TypeNames.erased(array))) {
            method.addAnnotation(SourceFile.suppress(Set.of("unchecked")));
        }
    }

    // static Codec<CartRef> codec() {
    //     return RefCodecs.ref(() -> CartDispatch.TYPE);
    // }
    private static void addCodec(ActorModel actor, TypeSpec.Builder ref) {
        var codec = CodeBlock.of("ref(() -> $T.TYPE)", actor.dispatchClass());
        ref.addMethod(codec(actor.declaration(), actor.refClass(), codec));
    }

    /** Returns the {@code codec} method of an actor's or union's ref, which calls a factory of {@code RefCodecs}. */
    static MethodSpec codec(Declaration owner, ClassName ref, CodeBlock factory) {
        return MethodSpec.methodBuilder("codec")
                .addJavadoc("Returns the codec for refs of this type.\n")
                .addModifiers(MethodModifiers.factory(owner.effectiveVisibility()))
                .returns(ParameterizedTypeName.get(RuntimeTypes.CODEC, ref))
                .addStatement("return $T.$L", RuntimeTypes.REF_CODECS, factory)
                .build();
    }

    // @Override
    // protected ActorType<?, ?> type() {
    //     return CartDispatch.TYPE;
    // }
    private static void addType(ActorModel actor, TypeSpec.Builder ref) {
        ref.addMethod(MethodSpec.methodBuilder("type")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PROTECTED)
                .returns(ParameterizedTypeName.get(RuntimeTypes.ACTOR_TYPE, RuntimeTypes.any(), RuntimeTypes.any()))
                .addStatement("return $T.TYPE", actor.dispatchClass())
                .build());
    }

    // @Override
    // public void send(CartMessage message) {
    //     tell(message);
    // }
    private static void addSendsOfSupertypes(ActorModel actor, TypeSpec.Builder ref) {
        var overridden = soleSealedType(actor);
        for (var each : actor.protocol().supertypes()) {
            var send = send(actor.declaration(), each.type(), each.visibility(), tell(actor));
            if (overridden.equals(Optional.of(each))) {
                send.addModifiers(Modifier.PUBLIC).addAnnotation(Override.class);
            }
            ref.addMethod(send.build());
        }
    }

    private static void addMessages(ActorModel actor, TypeSpec.Builder ref) {
        for (var message : actor.protocol().messages()) {
            var send = send(actor.declaration(), message.type(), message.visibility(), tell(actor));
            ref.addMethod(send.build());
            var asks = new AskWriter(actor.declaration(), message, "message");
            ref.addMethods(asks.ask(asks.generic(CodeBlock.of("this"), "askFor")));
            ref.addMethods(asks.askAsync(CodeBlock.of("askLater")));
        }
    }

    /** An operation may be called {@code tell} too, and take a class that is also a message. */
    private static String tell(ActorModel actor) {
        return actor.operations().hasRecords() ? "super.tell" : "tell";
    }

    // public void send(CartMessage.AddItem message) {
    //     tell(message);
    // }
    static MethodSpec.Builder send(Declaration owner, TypeName type, Visibility visibility, String callee) {
        return MethodSpec.methodBuilder("send")
                .addModifiers(MethodModifiers.method(owner, visibility))
                .addParameter(type, "message")
                .addStatement("$L(message)", callee);
    }
}
