package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ActorContexts;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Classes;
import dev.casty.lint.source.ExpectedFailures;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import dev.casty.lint.source.TypeTests;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Warns about a {@code ctx.reply} whose argument can't be the reply to any message that reaches the call. */
record ReplyTypeCheck(Classes classes) implements Check {
    private static final String CODE = "CASTY-0615";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        for (var reply : ContextReply.in(index, actor)) {
            var messages = messagesReaching(index, actor, reply);
            index.type(reply.argument())
                    .filter(type -> !messages.isEmpty()
                            && messages.stream().noneMatch(each -> classes.canOverlap(type, each.reply()))
                            && !ExpectedFailures.mayExpect(
                                    index.trees(), reply.call(), ExpectedFailures.ILLEGAL_ARGUMENT))
                    .ifPresent(type -> print(reply, type, messages, warnings));
        }
    }

    /**
     * Includes the messages that have a more specific handler, because that handler may delegate to this one. Only the
     * operations that the same class handles are left out, because all operations share one fallback.
     */
    private List<RefClass.Message> messagesReaching(ClassIndex index, TreePath actor, ContextReply reply) {
        var tested = reply.handler()
                .parameter()
                .map(each -> TypeTests.passedBefore(index, each, reply.call()))
                .orElse(List.of());
        var bypassing = reply.handler().bypassingOperations(index);
        return ActorClasses.enclosingActor(index.trees(), actor)
                .filter(actorClass -> Syntax.receiver(reply.call())
                        .filter(context -> ActorContexts.isAlwaysOwn(index, context, actorClass, actor))
                        .isPresent())
                .flatMap(actorClass -> RefClass.ofActor(classes.elements(), actorClass))
                .stream()
                .flatMap(ref -> ref.messages().stream())
                .filter(each -> classes.canOverlap(each.type(), reply.handler().message()))
                .filter(each -> !bypassing.contains(Names.of(each.type())))
                .filter(each -> tested.stream().allMatch(type -> classes.canOverlap(each.type(), type)))
                .toList();
    }

    private void print(ContextReply reply, TypeMirror type, List<RefClass.Message> messages, Warnings warnings) {
        var subject = messages.size() == 1 ? classes.label(messages.getFirst().type()) : "the messages that reach it";
        var expected = messages.stream()
                .map(RefClass.Message::reply)
                .filter(each -> each.getKind() != TypeKind.VOID)
                .map(classes::label)
                .distinct()
                .collect(Collectors.joining(" or "));
        var alternative = Optional.of(messages.getFirst().type())
                .filter(_ -> messages.size() == 1)
                .flatMap(each -> Operation.ofMessage(classes.elements(), each))
                .map(each -> "or declare that " + each.label() + " returns ")
                .orElse("or handle the message in a method that returns ");
        warnings.print(
                CODE,
                reply.call(),
                "reply(...) throws, because " + classes.label(type) + " is not a reply type of " + subject,
                expected.isEmpty()
                        ? List.of(
                                "remove the call, because a message without a reply type is only acknowledged,",
                                alternative + classes.label(type))
                        : List.of(
                                "reply with a value of type " + expected + ",", "or call refuse(...) to fail the ask"));
    }
}
