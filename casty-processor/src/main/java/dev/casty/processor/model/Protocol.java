package dev.casty.processor.model;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;

/**
 * The set of messages that an actor accepts.
 *
 * @param closed whether {@code @Actor} lists the messages; otherwise they are inferred from the handlers
 * @param members the values of {@code @Actor}, in order
 * @param messages all messages, with sealed types expanded: subclasses before superclasses, otherwise in source order.
 *     A message's index is its number
 * @param supertypes the sealed types whose instances are all messages, sorted by name
 */
public record Protocol(boolean closed, List<Member> members, List<Message> messages, List<SealedSupertype> supertypes) {

    /** Returns whether a type is one of the message classes or their sealed supertypes. */
    public boolean contains(TypeName type) {
        var erased = TypeNames.erased(type);
        return messages.stream().anyMatch(each -> each.name().equals(erased))
                || supertypes.stream().anyMatch(each -> each.name().equals(erased));
    }

    /** One value of {@code @Actor}, without type arguments. */
    public record Member(TypeName type, MessageKind kind, Origin origin) {}
}
