package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.operation.AskForms;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Message;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Generates the {@code once} methods of a durable actor's ref, and the two classes that they return. Those have methods
 * only for the messages that can be stored with their replies.
 */
record OnceWriter(ActorModel actor, ClassName blockingName, ClassName onceName) {
    private static final ClassName KEY = ClassName.get("dev.casty.spi", "OnceKey");

    static void emit(ActorModel actor, TypeSpec.Builder ref) {
        if (actor.durability() instanceof Durability.Durable) {
            var blockingName = MemberNames.nested(actor, actor.refClass(), "BlockingOnce");
            var onceName = MemberNames.nested(actor, actor.refClass(), "Once");
            new OnceWriter(actor, blockingName, onceName).emit(ref);
        }
    }

    // public Once once(String id) {
    //     return new Once(OnceKey.of(id));
    // }
    //
    // public BlockingOnce once(String source, long number) {
    //     return new BlockingOnce(OnceKey.of(source, number));
    // }
    private void emit(TypeSpec.Builder ref) {
        ref.addMethod(MethodSpec.methodBuilder("once")
                .addJavadoc("Starts an idempotent request: the actor handles an id once, and repeats its reply.\n")
                .addModifiers(Modifier.PUBLIC)
                .returns(onceName)
                .addParameter(String.class, "id")
                .addStatement("return new $T($T.of(id))", onceName, KEY)
                .build());
        ref.addMethod(MethodSpec.methodBuilder("once")
                .addJavadoc(
                        "Starts a request from an ordered source: the actor skips it unless its number is the highest"
                                + " yet.\n")
                .addModifiers(Modifier.PUBLIC)
                .returns(blockingName)
                .addParameter(String.class, "source")
                .addParameter(long.class, "number")
                .addStatement("return new $T($T.of(source, number))", blockingName, KEY)
                .build());
        ref.addType(blocking()).addType(once());
    }

    // public class BlockingOnce {
    //     final OnceKey key;
    //
    //     public Receipt ask(Account.Credit message, Duration timeout) {
    //         return askFor(key.with(message), timeout);
    //     }
    // }
    private TypeSpec blocking() {
        var type = TypeSpec.classBuilder(blockingName)
                .addJavadoc("A request that is safe to repeat. It is retried through a failover until its timeout.\n")
                .addModifiers(Modifier.PUBLIC)
                .addField(KEY, "key", Modifier.FINAL)
                .addMethod(constructor().addStatement("this.key = key").build());
        var ref = CodeBlock.of("$T.this", actor.refClass());
        asks().forEach(each -> type.addMethods(each.ask(each.generic(ref, "askFor"))));
        operations(blockingName).addBlocking(type);
        return type.build();
    }

    // public final class Once extends BlockingOnce {
    //     public CompletableFuture<Receipt> askAsync(Account.Credit message, Duration timeout) {
    //         return askLater(key.with(message), timeout);
    //     }
    // }
    private TypeSpec once() {
        var type = TypeSpec.classBuilder(onceName)
                .addJavadoc("A request with an id. It needs no order, so it can also be asked without blocking.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .superclass(blockingName)
                .addMethod(constructor().addStatement("super(key)").build());
        asks().forEach(each -> type.addMethods(each.askAsync(CodeBlock.of("askLater"))));
        operations(onceName).addAsync(type);
        return type.build();
    }

    /** The key is qualified, because an argument may have its name. */
    private AskForms operations(ClassName holder) {
        var request = holder.simpleName() + ".this.key.with($L)";
        return new AskForms(actor, storable(actor).toList(), holder, "Once", request);
    }

    private static MethodSpec.Builder constructor() {
        return MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).addParameter(KEY, "key");
    }

    /** Returns the messages that can be stored with their replies. */
    static Stream<Message> storable(ActorModel actor) {
        var check = actor.serializability();
        return actor.protocol().messages().stream()
                .filter(each -> check.isSerializable(each.type())
                        && (each.reply().equals(TypeName.VOID) || check.isSerializable(each.reply())));
    }

    private Stream<AskWriter> asks() {
        return storable(actor).map(each -> new AskWriter(actor.declaration(), each, "key.with(message)"));
    }
}
