package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a message class that an actor accepts, and its reply type.
 *
 * @param stableName the name that identifies the class in journals and on the wire
 * @param type the class with its type arguments, as {@code send} takes it
 * @param followed the event types, if the class is {@code Emitted}. With several, {@code type} has a wildcard
 * @param reply the reply type: {@link TypeName#VOID} for an acknowledgement, and primitive if the handler that
 *     determines it returns a primitive
 * @param visibility the effective visibility of the message class
 * @param replyVisibility the effective visibility of the reply type
 * @param operation the operation whose record the class is; null for a handwritten class
 * @param origin the annotation value, handler parameter or operation that introduced the message
 */
public record Message(
        ClassName name,
        String stableName,
        List<String> aliases,
        TypeName type,
        List<FollowedType> followed,
        TypeName reply,
        ReplySource replySource,
        Visibility visibility,
        Visibility replyVisibility,
        @Nullable Operation operation,
        Origin origin)
        implements StoredType {

    /** The declaration that determines a message's reply type. */
    public enum ReplySource {
        /** The message implements {@code Request}. */
        REQUEST,
        /** The first handler that is not a {@code void} fallback, starting with the base behavior. */
        HANDLER,
        /** The message has no handler, or only {@code void} fallbacks. */
        NONE
    }

    /** Returns the name without its package, or that of the operation. */
    public String label() {
        return operation == null ? TypeNames.of(name) : operation.label();
    }

    /** Returns whether this is an {@code Emitted} whose handler depends on the type of its event. */
    public boolean followsSeveral() {
        return followed.size() > 1;
    }

    /** Returns the types that the handlers take. */
    public List<TypeName> types() {
        return followsSeveral() ? followed.stream().map(FollowedType::message).toList() : List.of(type);
    }
}
