package dev.casty.processor.generate.operation;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.TypeVariableName;
import dev.casty.processor.generate.operation.CallForm.Waiting;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import java.util.List;
import javax.lang.model.element.Modifier;

/**
 * Generates the methods with which a ref, or one of its {@code once} classes, asks operations. The classes for a timeout
 * and for futures are inner classes of that holder, so that they reach its state.
 *
 * @param holder the class that gets the methods
 * @param suffix what distinguishes the names of its inner classes from those of the ref
 * @param request the format of the value to ask with, in which {@code $L} is the record
 */
public record AskForms(ActorModel actor, List<Message> messages, ClassName holder, String suffix, String request) {
    private static final ParameterSpec TIMEOUT =
            ParameterSpec.builder(RuntimeTypes.DURATION, "timeout").build();

    // public int total() {
    //     return CartRef.super.<Integer>askFor(new CartOp.Total());
    // }
    //
    // public Timed ask(Duration timeout) {
    //     return new Timed(Objects.requireNonNull(timeout, "timeout"));
    // }
    //
    // public final class Timed {
    //     public int total() {
    //         return CartRef.super.<Integer>askFor(new CartOp.Total(), this.timeout);
    //     }
    // }
    public void addBlocking(TypeSpec.Builder type) {
        if (!actor.operations().hasRecords()) {
            return;
        }
        var name = MemberNames.nested(actor, holder, "Timed" + suffix);
        var timed = CallForm.blocking(actor, "askFor", request + ", this.timeout");
        type.addMethods(CallForm.blocking(actor, "askFor", request).methods(actor, messages.stream()))
                .addMethod(withTimeout("ask", name)
                        .addJavadoc("Returns the operations with a timeout other than the system's default.\n")
                        .build())
                .addType(classWithTimeout(name)
                        .addJavadoc("Operations that wait for their replies, with a timeout.\n")
                        .addMethods(timed.methods(actor, messages.stream()))
                        .build());
    }

    // public Async askAsync() {
    //     return new Async(null);
    // }
    //
    // public final class Async {
    //     public CompletableFuture<Integer> total() {
    //         return this.ask(new CartOp.Total());
    //     }
    // }
    public void addAsync(TypeSpec.Builder type) {
        if (!actor.operations().hasRecords()) {
            return;
        }
        var name = MemberNames.nested(actor, holder, "Async" + suffix);
        var form = new CallForm(Waiting.ASYNC, CodeBlock.of("this"), "ask", request);
        type.addMethod(MethodSpec.methodBuilder("askAsync")
                        .addJavadoc("Returns the operations as asks that return a future instead of blocking.\n")
                        .addModifiers(Modifier.PUBLIC)
                        .returns(name)
                        .addStatement("return new $T(null)", name)
                        .build())
                .addMethod(withTimeout("askAsync", name)
                        .addJavadoc("Like {@link #askAsync()}, with a timeout other than the system's default.\n")
                        .build())
                .addType(classWithTimeout(name)
                        .addJavadoc("Operations that return futures for their replies.\n")
                        .addMethods(form.methods(actor, messages.stream()))
                        .addMethod(askLater())
                        .build());
    }

    /** Its name is reserved, so no operation overloads it. */
    private MethodSpec askLater() {
        var reply = TypeVariableName.get("R");
        return MethodSpec.methodBuilder("ask")
                .addModifiers(Modifier.PRIVATE)
                .addTypeVariable(reply)
                .returns(ParameterizedTypeName.get(RuntimeTypes.COMPLETABLE_FUTURE, reply))
                .addParameter(Object.class, "message")
                .addStatement(
                        "return timeout == null ? $1L.askLater(message) : $1L.askLater(message, timeout)",
                        CallForm.superclassOf(actor))
                .build();
    }

    private static MethodSpec.Builder withTimeout(String method, ClassName result) {
        return MethodSpec.methodBuilder(method)
                .addModifiers(Modifier.PUBLIC)
                .returns(result)
                .addParameter(TIMEOUT)
                .addStatement("return new $T($T.requireNonNull(timeout, $S))", result, RuntimeTypes.OBJECTS, "timeout");
    }

    private static TypeSpec.Builder classWithTimeout(ClassName name) {
        return TypeSpec.classBuilder(name)
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addField(RuntimeTypes.DURATION, "timeout", Modifier.PRIVATE, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addParameter(TIMEOUT)
                        .addStatement("this.timeout = timeout")
                        .build());
    }
}
