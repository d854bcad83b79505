package dev.casty.processor.generate.operation;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.TypeVariableName;
import dev.casty.processor.generate.operation.CallForm.Waiting;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import javax.lang.model.element.Modifier;

/** Generates what the ref and the context of an actor gain with {@code methods = true}. */
public final class OperationMethodsWriter {
    private static final ClassName METHOD_REF = ClassName.get("dev.casty.spi", "MethodRef");

    private OperationMethodsWriter() {}

    // final class CartRef extends GeneratedRef implements MethodRef<CartRef.OneWay> {
    //     @Override
    //     public OneWay send() {
    //         return new OneWay();
    //     }
    public static void addToRef(ActorModel actor, TypeSpec.Builder ref) {
        if (!actor.operations().hasRecords()) {
            return;
        }
        var oneWay = MemberNames.nested(actor, actor.refClass(), "OneWay");
        var asks = new AskForms(actor, actor.protocol().messages(), actor.refClass(), "", "$L");
        asks.addBlocking(ref);
        asks.addAsync(ref);
        ref.addSuperinterface(ParameterizedTypeName.get(METHOD_REF, oneWay))
                .addMethod(SourceFile.getter("send", oneWay, "new $T()", oneWay))
                .addType(oneWay(actor, oneWay));
    }

    // public final class OneWay {
    //     public void add(int cents) {
    //         CartRef.super.tell(new CartOp.Add(cents));
    //     }
    //
    //     public void send(CartOp.Add message) {
    //         CartRef.super.tell(message);
    //     }
    // }
    private static TypeSpec oneWay(ActorModel actor, ClassName name) {
        var form = new CallForm(Waiting.ONE_WAY, CallForm.superclassOf(actor), "tell", "$L");
        var type = TypeSpec.classBuilder(name)
                .addJavadoc("Operations that are sent without waiting, so that the caller sees no reply or failure.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .build())
                .addMethod(MethodSpec.methodBuilder("send")
                        .addJavadoc(
                                "Returns this object, so that {@code deliverTo(ref).send()} compiles in every actor.\n")
                        .addModifiers(Modifier.PUBLIC)
                        .returns(name)
                        .addStatement("return this")
                        .build())
                .addMethods(form.methods(actor, actor.protocol().messages().stream()));
        actor.protocol().supertypes().forEach(each -> type.addMethod(send(actor, each.type(), each.visibility())));
        actor.protocol().messages().forEach(each -> type.addMethod(send(actor, each.type(), each.visibility())));
        return type.build();
    }

    private static MethodSpec send(ActorModel actor, TypeName message, Visibility visibility) {
        return MethodSpec.methodBuilder("send")
                .addModifiers(MethodModifiers.method(actor.declaration(), visibility))
                .addParameter(message, "message")
                .addStatement("$L.tell(message)", CallForm.superclassOf(actor))
                .build();
    }

    // public <S> S deliverTo(MethodRef<S> receiver) {
    //     return super.deliverTo(receiver).send();
    // }
    /** Without these overloads, {@code ctx.deliverTo(shop).credit(amount)} would be an ask, which a delivery can't be. */
    public static void addToContext(ActorModel actor, TypeSpec.Builder context) {
        if (!actor.operations().usesMethods()) {
            return;
        }
        var oneWay = TypeVariableName.get("S");
        for (var name : List.of("deliverTo", "deliverToExisting", "compensate")) {
            context.addMethod(MethodSpec.methodBuilder(name)
                    .addJavadoc(
                            "Like {@link dev.casty.ActorContext#$L}, but returns the receiver's operations, each of"
                                    + " which is delivered.\n",
                            name)
                    .addModifiers(Modifier.PUBLIC)
                    .addTypeVariable(oneWay)
                    .returns(oneWay)
                    .addParameter(ParameterizedTypeName.get(METHOD_REF, oneWay), "receiver")
                    .addStatement("return super.$L(receiver).send()", name)
                    .build());
        }
    }
}
