package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.stream.Collectors;

/** Formats the diagnostic line that quotes the {@code @Actor} annotation of a closed protocol. */
final class ClosedProtocolNote {
    private ClosedProtocolNote() {}

    /** Returns a line such as {@code @Actor(Cart.Message.class) closes the protocol of Cart}. */
    static String of(ActorModel actor) {
        var members = actor.protocol().members();
        var values = members.stream()
                .map(each -> TypeNames.of(each.type()) + ".class")
                .collect(Collectors.joining(", "));
        return "@Actor(" + (members.size() == 1 ? values : "{" + values + "}") + ") closes the protocol of "
                + actor.label();
    }
}
