package dev.casty.processor.read.element;

import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;

/**
 * Tells from the source of an actor's methods what they handle.
 *
 * @param operations the names of the actor's operations
 */
public record HandlerSources(Set<String> operations) {
    public static HandlerSources of(Compilation compilation, TypeElement actor) {
        return new HandlerSources(Operations.in(compilation.elements(), actor).stream()
                .map(each -> each.getSimpleName().toString())
                .collect(Collectors.toSet()));
    }

    /** Returns whether a method is a handler for the message, or for the record of an operation, with a simple name. */
    public boolean handles(SourceMember method, String message) {
        if (isOperation(method)) {
            return message.replaceFirst("_+$", "")
                    .equals(StableNames.capitalized(method.name()).replaceFirst("_+$", ""));
        }
        return method.hasAnnotation("On")
                && namedMessage(method).map(message::equals).orElseGet(() -> takes(method, message));
    }

    /**
     * Returns whether code calls a handler that has no message parameter, which makes it as easy to call as any method.
     * The arguments are counted, because a handler often overloads a helper.
     */
    public boolean isCalledIn(SourceMember handler, Tokens code) {
        boolean takesNoMessage = isOperation(handler)
                || namedMessage(handler).filter(each -> !takes(handler, each)).isPresent();
        return takesNoMessage
                && code.indexesOf(handler.name())
                        .filter(at -> !code.is(at - 1, ".", "::") || code.is(at - 2, "this", "super"))
                        .anyMatch(at -> code.is(at - 1, "::")
                                || (code.is(at + 1, "(")
                                        && code.inside(at + 1).splitAtCommas().size()
                                                == handler.parameters().size()));
    }

    private boolean isOperation(SourceMember method) {
        return operations.contains(method.name())
                && method.hasAnnotation("On")
                && namedMessage(method).isEmpty();
    }

    /** Reads {@code Paid} from {@code @On(Order.Paid.class)}. */
    private static Optional<String> namedMessage(SourceMember method) {
        var code = method.tokens();
        return code.indexesOf("On")
                .filter(at -> at < code.find("{") && code.is(at + 1, "("))
                .map(at -> code.after(at + 1))
                .filter(end -> code.is(end - 2, "class") && !code.is(end - 4, "void"))
                .mapToObj(end -> code.at(end - 4))
                .findFirst();
    }

    private static boolean takes(SourceMember handler, String message) {
        var code = handler.tokens().simplified();
        return code.inside(code.find("(")).list().contains(message);
    }
}
