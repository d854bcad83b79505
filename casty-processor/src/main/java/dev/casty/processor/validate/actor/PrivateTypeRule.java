package dev.casty.processor.validate.actor;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a generated ref can access the types of its messages, replies and constructor arguments. */
public final class PrivateTypeRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return Stream.of(messages(actor), replies(actor), arguments(actor)).flatMap(each -> each);
    }

    /** Groups messages by origin, so that a private sealed type is reported once rather than for each subtype. */
    private static Stream<Violation> messages(ActorModel actor) {
        var formatter = actor.formatter();
        var hidden = new LinkedHashMap<Origin, List<String>>();
        actor.protocol().messages().stream()
                .filter(each -> each.visibility() == Visibility.PRIVATE)
                .forEach(each -> hidden.computeIfAbsent(each.origin(), key -> new ArrayList<>())
                        .add(formatter.label(each.name())));
        return hidden.entrySet().stream()
                .map(each -> hidden(each.getKey(), message(each.getValue()), "send and ask", actor));
    }

    private static String message(List<String> names) {
        return (names.size() == 1 ? "the message " : "each of the messages ") + NameList.format(names);
    }

    /** Reports each reply type once, even if several messages use it. */
    private static Stream<Violation> replies(ActorModel actor) {
        var reported = new HashSet<TypeName>();
        return actor.protocol().messages().stream()
                .filter(each -> each.replyVisibility() == Visibility.PRIVATE)
                .filter(each -> reported.add(each.reply()))
                .flatMap(each -> reply(each, actor).stream());
    }

    private static Optional<Violation> reply(Message message, ActorModel actor) {
        var formatter = actor.formatter();
        var what = "the reply " + formatter.label(message.reply()) + " to " + actor.labelOf(message);
        return handler(message, actor).map(each -> hidden(each.method().origin(), what, "ask", actor));
    }

    private static Stream<Violation> arguments(ActorModel actor) {
        return actor.usableConstructors().stream()
                .filter(each -> each.argumentVisibility() == Visibility.PRIVATE)
                .map(each -> hidden(each.origin(), "a type in the constructor's parameters", "spec", actor));
    }

    private static Optional<Handler> handler(Message message, ActorModel actor) {
        return actor.handlersOf(message).map(Handled::handler).findFirst();
    }

    private static Violation hidden(Origin origin, String what, String methods, ActorModel actor) {
        return Violation.of(Code.PRIVATE_TYPE, origin, what + " is not accessible to generated code")
                .because(actor.refClass().simpleName() + " uses it in " + methods
                        + ", and is a separate class in the package of "
                        + actor.label())
                .help("remove private from the type and its enclosing classes, or make them public if they are in"
                        + " another package");
    }
}
