package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.operation.CallForm;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Reply;
import javax.lang.model.element.Modifier;

/**
 * Generates the {@code within} method of a durable keyed actor's ref, and the class that it returns. That has methods only for the
 * messages that are answered at once, and that can be stored with their replies.
 */
final class TransactionWriter {
    private static final ClassName TRANSACTION = ClassName.get("dev.casty.transaction", "Transaction");

    private TransactionWriter() {}

    // public InTransaction within(Transaction transaction) {
    //     return new InTransaction(transaction);
    // }
    static void emit(ActorModel actor, TypeSpec.Builder ref) {
        if (!(actor.durability() instanceof Durability.Durable && actor.key() instanceof KeyModel.Keyed)
                || !actor.steps().isEmpty()) {
            return;
        }
        var name = MemberNames.nested(actor, actor.refClass(), "InTransaction");
        ref.addMethod(MethodSpec.methodBuilder("within")
                        .addJavadoc("Returns the asks that are part of a transaction, in which this actor must"
                                + " participate.\n")
                        .addModifiers(Modifier.PUBLIC)
                        .returns(name)
                        .addParameter(TRANSACTION, "transaction")
                        .addStatement("return new $T(transaction)", name)
                        .build())
                .addType(asks(actor, name));
    }

    // public final class InTransaction {
    //     private final Transaction transaction;
    //
    //     public long ask(Account.Debit message) {
    //         return AccountRef.this.<Long>askIn(transaction, message);
    //     }
    // }
    private static TypeSpec asks(ActorModel actor, ClassName name) {
        var type = TypeSpec.classBuilder(name)
                .addJavadoc("Asks whose changes take effect only if their transaction commits.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addField(TRANSACTION, "transaction", Modifier.PRIVATE, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addParameter(TRANSACTION, "transaction")
                        .addStatement("this.transaction = transaction")
                        .build());
        var ref = CodeBlock.of("$T.this", actor.refClass());
        var messages = OnceWriter.storable(actor)
                .filter(each -> isAnsweredAtOnce(actor, each))
                .toList();
        messages.stream()
                .map(each -> new AskWriter(actor.declaration(), each, "transaction, message"))
                .forEach(each -> type.addMethod(each.askWithoutTimeout(each.generic(ref, "askIn"))));
        var operations = CallForm.blocking(actor, "askIn", "this.transaction, $L");
        return type.addMethods(operations.methods(actor, messages.stream())).build();
    }

    private static boolean isAnsweredAtOnce(ActorModel actor, Message message) {
        return actor.handlersOf(message)
                .map(each -> each.handler().reply())
                .noneMatch(each -> each instanceof Reply.Stage || each instanceof Reply.ViaReplyTo);
    }
}
